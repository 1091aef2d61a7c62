package dev.vt.distribution.setup;

import dev.vt.agent.node.DriverReport;
import dev.vt.identity.ServerAddress;
import dev.vt.kernel.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Enrolls and starts the agent and the edge of this machine. */
final class Members {
    /** Creates an enrollment token only if one is needed. */
    @FunctionalInterface
    interface TokenSource {
        String token() throws IOException, SetupException;
    }

    /**
     * How this machine enrolls.
     *
     * @param fingerprint of the cluster's CA, with {@code sha256:}
     * @param address at which other machines and clients reach this one
     * @param region empty for none
     */
    record Enrollment(ServerAddress server, String fingerprint, String name, String address, String region) {
        List<String> regionFlag() {
            return region.isEmpty() ? List.of() : List.of("--region=" + region);
        }

        /** Returns the warning for a machine that had already joined, if a region was given. */
        List<String> unchangedRegion() {
            return region.isEmpty()
                    ? List.of()
                    : List.of(
                            "this machine had already joined, so its region is unchanged; to set it: vt regions assign "
                                    + region + " " + name);
        }
    }

    private final Host host;
    private final Enrollment enrollment;

    Members(Host host, Enrollment enrollment) {
        this.host = host;
        this.enrollment = enrollment;
    }

    static boolean isEnrolled(Service service) throws IOException, SetupException {
        return Files.exists(
                RoleSettings.of(service).path("data_dir", service.dataDir()).resolve("certificate.pem"));
    }

    /** Refuses to report success for a machine that is a member of another cluster. */
    void requireSameCluster() throws IOException, SetupException {
        Path trusted = RoleSettings.of(Service.AGENT)
                .path("data_dir", Service.AGENT.dataDir())
                .resolve("ca.pem");
        if (!isEnrolled(Service.AGENT) || trusts(trusted, enrollment.fingerprint())) {
            return;
        }
        throw new SetupException(
                "this machine is a node of another cluster; nothing was changed",
                "delete the node there, then here: sudo systemctl stop vt-vms vt-edge, and move /etc/vt/*.toml and "
                        + trusted.getParent() + " away");
    }

    /** Whether a file of CA certificates has the one with this fingerprint. */
    static boolean trusts(Path authorities, String fingerprint) throws IOException {
        try (InputStream in = Files.newInputStream(authorities)) {
            for (Certificate ca : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                if (fingerprint.equals("sha256:" + Digests.sha256Hex(ca.getEncoded()))) {
                    return true;
                }
            }
            return false;
        } catch (CertificateException e) {
            throw new IOException(authorities + " is damaged", e);
        }
    }

    NodeFacts startAgent(TokenSource tokens, DriverChoice choice)
            throws IOException, InterruptedException, SetupException {
        RoleSettings base = RoleSettings.of(Service.AGENT)
                .withDefault("run_dir", Service.RUN_DIR.toString())
                .withDefault("kernel_bundle", Service.KERNEL_BUNDLE.toString())
                .withDefault("server", List.of(enrollment.server().toString()));
        Path dataDir = base.path("data_dir", Service.AGENT.dataDir());
        enroll(Service.AGENT, dataDir, tokens);
        RoleSettings settings = choice.applyTo(base);
        DriverReport report = selfTest(settings);
        if (NodeFacts.of(report).isEmpty() && !Fallback.isChosen(settings)) {
            choice.offerContainers(reasons(report));
            report = selfTest(choice.applyTo(base));
        }
        Optional<NodeFacts> node = NodeFacts.of(report);
        if (node.isEmpty()) {
            boolean containers =
                    report.drivers().stream().anyMatch(each -> each.driver().equals("container"));
            throw new SetupException(
                    "this machine cannot run instances: " + reasons(report),
                    (containers ? "containers need Linux 6.1 or later and loop devices; see: " : "")
                            + Service.AGENT.logCommand());
        }
        host.await(Service.AGENT, "a connection to the server", () -> Files.exists(dataDir.resolve("plan.json")));
        return node.get();
    }

    private DriverReport selfTest(RoleSettings settings) throws IOException, InterruptedException, SetupException {
        Path runDir = settings.path("run_dir", Service.RUN_DIR);
        boolean failedBefore = DriverReport.read(runDir)
                .filter(report -> NodeFacts.of(report).isEmpty())
                .isPresent();
        host.start(Service.AGENT, settings, failedBefore);
        host.step("Waiting for the agent to start a test instance");
        host.await(
                Service.AGENT,
                "the test instance",
                () -> DriverReport.read(runDir).isPresent());
        return DriverReport.read(runDir).orElseThrow();
    }

    private static String reasons(DriverReport report) {
        return report.drivers().stream()
                .map(each -> each.driver() + ": " + each.unusableReason())
                .collect(Collectors.joining("; "));
    }

    void startEdge(TokenSource tokens) throws IOException, InterruptedException, SetupException {
        RoleSettings settings = RoleSettings.of(Service.EDGE)
                .withDefault("server", List.of(enrollment.server().toString()))
                .withDefault("acme_challenge_dir", Service.CHALLENGE_DIR.toString());
        enroll(Service.EDGE, settings.path("data_dir", Service.EDGE.dataDir()), tokens);
        host.start(Service.EDGE, settings, false);
        EdgeCheck.await(host, settings);
    }

    private void enroll(Service service, Path dataDir, TokenSource tokens)
            throws IOException, InterruptedException, SetupException {
        if (isEnrolled(service)) {
            return;
        }
        host.step("Enrolling the " + service.role() + " as " + enrollment.name());
        Path tokenFile = Path.of("/run", service.unit() + ".token");
        try {
            host.write(tokenFile, tokens.token().getBytes(StandardCharsets.UTF_8), service.user());
            List<String> arguments = new ArrayList<>(List.of(
                    service.role(),
                    "enroll",
                    "--data-dir=" + dataDir,
                    "--server=" + enrollment.server(),
                    "--ca-file=" + enrollment.fingerprint(),
                    "--token-file=" + tokenFile,
                    "--name=" + enrollment.name(),
                    "--address=" + enrollment.address()));
            arguments.addAll(enrollment.regionFlag());
            Host.Result result = host.runVtAs(service.user(), arguments, "");
            if (!result.ok()) {
                throw new SetupException(
                        "cannot enroll at " + enrollment.server() + ": " + result.error(),
                        "if the name is taken, add --name NAME; for a new token, run on a signed-in machine: vt nodes tokens create");
            }
        } finally {
            Files.deleteIfExists(tokenFile);
        }
    }
}
