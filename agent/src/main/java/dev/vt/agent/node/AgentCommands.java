package dev.vt.agent.node;

import dev.vt.agent.actor.Timeline;
import dev.vt.agent.link.NodeEnrollment;
import dev.vt.agent.link.NodeIdentity;
import dev.vt.agent.membership.Memberships;
import dev.vt.agent.network.HostNetwork;
import dev.vt.agent.state.StateFiles;
import dev.vt.agent.vm.Vms;
import dev.vt.identity.BootstrapCa;
import dev.vt.identity.CertificateRenewal;
import dev.vt.identity.CurrentIdentity;
import dev.vt.identity.Enrollment;
import dev.vt.identity.EnrollmentException;
import dev.vt.identity.IdentityException;
import dev.vt.identity.MemberFiles;
import dev.vt.identity.ServerAddress;
import dev.vt.identity.ServerChannels;
import dev.vt.identity.TrustedAuthorities;
import dev.vt.images.ImageLimits;
import dev.vt.images.client.RegistryClient;
import dev.vt.images.client.RegistryOptions;
import dev.vt.images.rootfs.CacheLimits;
import dev.vt.images.rootfs.LocalImageCache;
import dev.vt.images.rootfs.SquashfsBuilder;
import dev.vt.images.rootfs.SquashfsOptions;
import dev.vt.kernel.IoErrors;
import dev.vt.kernel.Json;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDrivers;
import dev.vt.telemetry.MachineMetrics;
import dev.vt.telemetry.Telemetry;
import dev.vt.telemetry.TelemetrySettingsException;
import java.io.IOException;
import java.io.PrintStream;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Implements the commands of {@code vt agent}. Each method prints its result and returns the exit code. */
public final class AgentCommands {
    private static final Logger log = LoggerFactory.getLogger(AgentCommands.class);
    private static final int OK = 0;
    private static final int INVALID = 2;
    private static final int FAILED = 7;

    /** The default interface name of the overlay network. */
    public static final String OVERLAY_DEVICE = "vtwg0";

    private AgentCommands() {}

    /**
     * Enrolls this node, unless it already has an identity that can be renewed.
     *
     * @param ca the file with the cluster's CA certificate, or its fingerprint
     * @param addresses the addresses at which other nodes reach this one
     */
    public static int enroll(
            Path dataDir,
            ServerAddress server,
            String ca,
            Path tokenFile,
            String name,
            String region,
            List<String> addresses,
            Map<String, String> labels) {
        try {
            Optional<NodeIdentity> already = NodeIdentity.load(dataDir);
            if (already.isPresent() && !isLongExpired(dataDir)) {
                out().println("already enrolled as " + already.get().nodeId());
                return OK;
            }
            StateFiles.makeDirectory(dataDir);
            NodeIdentity identity = NodeEnrollment.enroll(
                    dataDir,
                    server,
                    BootstrapCa.file(ca, server),
                    Files.readString(tokenFile).strip(),
                    name,
                    region,
                    Json.bytes(HostInventory.read(dataDir, List.of(), List.of(), 0)),
                    AgentVersion.TEXT,
                    addresses,
                    labels);
            out().println("enrolled as " + identity.nodeId());
            return OK;
        } catch (IOException | EnrollmentException | IdentityException | StateFiles.StateException e) {
            return fail("enroll", e);
        }
    }

    /** A node whose certificate expired long ago may enroll with a new identity. */
    private static boolean isLongExpired(Path dataDir) {
        return CertificateRenewal.isLongExpired(
                NodeIdentity.files(dataDir), Clock.systemUTC().instant());
    }

    /**
     * Runs the agent until the process is asked to stop.
     *
     * @param metricsAddress where {@code /metrics} is served; null for no listener
     */
    public static int run(AgentOptions options, @Nullable InetSocketAddress metricsAddress) {
        Optional<NodeIdentity> identity = NodeIdentity.load(options.dataDir());
        if (identity.isEmpty()) {
            err().println("vt agent: this node is not enrolled; run vt agent enroll first");
            return INVALID;
        }
        try {
            return serve(options, identity.get(), metricsAddress);
        } catch (TelemetrySettingsException | BindException e) {
            err().println("vt agent run: " + e.getMessage());
            return INVALID;
        } catch (IOException | RuntimeException e) {
            return fail("run", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return OK;
        }
    }

    private static int serve(AgentOptions options, NodeIdentity identity, @Nullable InetSocketAddress metricsAddress)
            throws IOException, InterruptedException {
        prepareDirectories(options);
        Files.deleteIfExists(DriverReport.file(options.runDir()));
        if (options.hasNetwork()) {
            HostOwner.claim(options.runDir(), identity, previous -> {
                log.warn(
                        "stopping the VMs and removing the network of this machine's previous identity node={}",
                        previous.nodeId());
                try (VmDrivers old = NodeDrivers.open(options)) {
                    stopVms(old, options, previous);
                }
            });
        }
        VmDrivers drivers = NodeDrivers.open(options);
        Path cacheDir = options.dataDir().resolve("images");
        Files.createDirectories(cacheDir);
        LocalImageCache images = new LocalImageCache(
                cacheDir,
                new RegistryClient(RegistryOptions.withPlainHttp(Set.of())),
                SquashfsBuilder.find(SquashfsOptions.standard()),
                ImageLimits.DEFAULT,
                CacheLimits.ofDisk(Files.getFileStore(cacheDir).getTotalSpace()),
                Clock.systemUTC());
        MemberFiles files = NodeIdentity.files(options.dataDir());
        CurrentIdentity certificate = CurrentIdentity.open(files);
        TrustedAuthorities authorities = TrustedAuthorities.open(files);
        CertificateRenewal renewal = new CertificateRenewal(
                files,
                certificate,
                authorities,
                request -> Enrollment.renew(
                        Memberships.servers(options.dataDir(), options.servers()), authorities, request),
                Clock.systemUTC(),
                "vt nodes tokens create --kind node; vt agent enroll --data-dir " + options.dataDir());
        Agent agent = new Agent(
                options,
                identity,
                new Agent.Parts(
                        drivers,
                        images,
                        Timeline.system(),
                        server -> ServerChannels.asMember(server, authorities, certificate),
                        () -> collect(images),
                        renewal));
        CountDownLatch stop = new CountDownLatch(1);
        CountDownLatch stopped = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            stop.countDown();
            try {
                stopped.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
        Supplier<String> scrape = () -> agent.metrics() + MachineMetrics.scrape(certificate.certificate());
        Telemetry.Service service = new Telemetry.Service("vt-agent", AgentVersion.TEXT, identity.nodeId());
        try (renewal;
                Telemetry telemetry = Telemetry.start(service, System.getenv());
                var _ = metricsAddress == null ? null : new MetricsListener(metricsAddress, scrape)) {
            telemetry.exportMetrics(scrape);
            renewal.start();
            agent.start();
            DriverReport.write(options.runDir(), drivers.facts());
            log.info("agent started node={} drivers={}", identity.nodeId(), options.drivers());
            stop.await();
            log.info("agent is stopping node={}", identity.nodeId());
            if (!options.stopVmsOnExit() && !HostShutdown.isInProgress()) {
                agent.announceRestart();
            }
            agent.close();
            if (options.stopVmsOnExit()) {
                try (VmDrivers again = NodeDrivers.open(options)) {
                    stopVms(again, options, identity);
                }
            }
            return OK;
        } finally {
            stopped.countDown();
        }
    }

    private static void collect(LocalImageCache images) {
        try {
            images.collect();
        } catch (IOException e) {
            log.error("image cache could not be cleaned", e);
        }
    }

    /** Prints the status of the agent that is running with this data directory. */
    public static int status(Path dataDir) {
        return AgentStatus.print(dataDir, out());
    }

    /** Stops all VMs of this node and removes its network configuration from the host. */
    public static int stopVms(AgentOptions options) {
        Optional<NodeIdentity> identity = NodeIdentity.load(options.dataDir());
        try (VmDrivers drivers = NodeDrivers.open(options)) {
            prepareDirectories(options);
            stopVms(drivers, options, identity.orElse(new NodeIdentity("", "", "", "")));
            return OK;
        } catch (IOException | RuntimeException e) {
            return fail("stop-vms", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
    }

    private static void stopVms(VmDrivers drivers, AgentOptions options, NodeIdentity identity)
            throws InterruptedException {
        VmShutdown.stopAll(
                drivers,
                List.of(options.objectFiles(), Vms.runFiles(options.objects())),
                options.dataDir().resolve("scratch"),
                options.runDir().resolve("secrets"),
                identity);
        HostNetwork.release(identity.nodeId(), identity.overlayIpv6(), options.overlayDevice(), options.runDir());
    }

    private static void prepareDirectories(AgentOptions options) throws IOException {
        StateFiles.makeDirectory(options.dataDir());
        Files.createDirectories(options.runDir());
        Files.setPosixFilePermissions(options.runDir(), PosixFilePermissions.fromString("rwx--x--x"));
    }

    private static int fail(String command, Exception e) {
        String detail = e instanceof VmDriverException driver ? driver.detail() + ": " : "";
        err().println("vt agent " + command + ": " + detail + IoErrors.describe(e));
        boolean expected = e instanceof EnrollmentException
                || e instanceof IdentityException
                || e instanceof VmDriverException
                || e instanceof IOException
                || IoErrors.correctable(e).isPresent();
        log.atLevel(expected ? Level.DEBUG : Level.ERROR).setCause(e).log("command failed command={}", command);
        return FAILED;
    }

    @SuppressWarnings("SystemOut")
    private static PrintStream out() {
        return System.out;
    }

    private static PrintStream err() {
        return System.err;
    }
}
