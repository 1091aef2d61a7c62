package dev.vt.distribution.setup;

import dev.vt.cli.node.JoinCommand;
import dev.vt.cli.shell.Shell;
import dev.vt.control.network.certificate.ApiCertificateSource;
import dev.vt.control.server.launcher.ApiDomain;
import dev.vt.distribution.command.RoleCommand;
import dev.vt.distribution.command.Terminals;
import dev.vt.identity.ServerAddress;
import dev.vt.kernel.Hostname;
import dev.vt.kernel.Json;
import dev.vt.kernel.MachineName;
import dev.vt.kernel.RegionName;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command line of {@code vt setup}. */
@Command(
        name = "setup",
        description = {
            "Set up this machine as a new cluster, or add it to one. Run it as root; it is safe to repeat.",
            "",
            "A new cluster has a server, an agent and an edge, and your client is signed in to it. To add a machine, run the"
                    + " command that 'vt nodes tokens create' prints. To add servers, start with --add-servers. To recover a lost cluster, use --restore."
        })
public final class SetupRole implements RoleCommand {
    private static final int MAX_NEW_SERVERS = 6;
    private static final int MAX_TOKEN_BYTES = 1024;
    /** Holds a token from standard input after a failure, so that the suggested command needs no secret. */
    private static final Path SAVED_TOKEN = Path.of("/run/vt-setup.token");

    private static final String NAME = "[a-z]([a-z0-9-]{0,30}[a-z0-9])?";

    @Spec
    @Nullable
    CommandSpec spec;

    private @Nullable String token;

    @Option(
            names = "--domain",
            paramLabel = "NAME",
            description = "DNS name of the API and the console; apps get names below it. Point NAME and *.NAME at this"
                    + " machine. Certificates come from Let's Encrypt, whose terms of service you accept.")
    @Nullable
    String domain;

    @Option(
            names = "--email",
            paramLabel = "ADDRESS",
            description = "Email address of the first operator, and contact for the CA.%nDefault: admin@vt.internal.")
    @Nullable
    String email;

    @Option(names = "--org", paramLabel = "NAME", description = "Name of the first org. Default: main.")
    String org = "main";

    @Option(
            names = "--tls-cert",
            paramLabel = "FILE",
            description = "Your own certificate chain for the API, in PEM format.")
    @Nullable
    Path tlsCert;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "Private key of that certificate.")
    @Nullable
    Path tlsKey;

    @Option(
            names = "--wildcard",
            description = "Serve all apps with one certificate for *.NAME: that of --tls-cert, or else one from the CA,"
                    + " which needs an NS record and UDP port 53.")
    boolean wildcard;

    @Option(
            names = "--acme-directory",
            paramLabel = "URL",
            description = "ACME directory to use instead of Let's Encrypt.")
    @Nullable
    String acmeDirectory;

    @Option(names = "--acme-ca-file", paramLabel = "FILE", description = "CA to trust for the directory's own HTTPS.")
    @Nullable
    Path acmeCaFile;

    @Mixin
    BackupFlags backup = new BackupFlags();

    @Option(
            names = "--join",
            paramLabel = "HOST:PORT",
            description = "Join the cluster of the server at this gRPC address.")
    @Nullable
    ServerAddress join;

    @Option(names = "--fingerprint", paramLabel = "SHA256", description = "Fingerprint of that cluster's CA.")
    @Nullable
    String fingerprint;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "File with the enrollment token, or - for stdin.")
    @Nullable
    String tokenFile;

    @Option(names = "--edge", description = "With --join: add an edge to a machine that is already a node.")
    boolean edge;

    @Option(
            names = "--server",
            description =
                    "With --join: make this machine a server, and with a command of --add-servers also a node and an edge.")
    boolean server;

    @Option(
            names = "--add-servers",
            paramLabel = "COUNT",
            description = "On a server: switch it to Raft mode if necessary, and print a command for each new server."
                    + " Each also gets an agent and an edge.")
    @Nullable
    Integer addServers;

    @Option(names = "--name", paramLabel = "NAME", description = "Name of this machine. Default: its host name.")
    @Nullable
    String name;

    @Option(
            names = "--region",
            paramLabel = "NAME",
            description = "Region of this machine, such as fra, in a cluster that spans several locations.")
    String region = "";

    @Option(
            names = "--address",
            paramLabel = "ADDRESS",
            description =
                    "IP address at which clients and other machines reach this one. Default: that of the default route.")
    @Nullable
    InetAddress address;

    @Option(
            names = "--skip-port",
            paramLabel = "PORT",
            description = "With --join: do not require port 80 or 51820 to be free, because the cluster is configured"
                    + " to use another one. Repeatable.")
    List<Integer> skippedPorts = new ArrayList<>();

    @Option(
            names = "--containers",
            description = "Run apps in containers instead of VMs, on a machine without KVM. Containers share the"
                    + " machine's kernel, so their isolation is weaker: run only code that you trust.")
    boolean containers;

    @Option(names = "--allow-emulation", description = "Run VMs without KVM if necessary, which is slow.")
    boolean allowEmulation;

    @Option(names = "--json", description = "Print the result as JSON.")
    boolean json;

    @Override
    public void validate(Collection<String> problems) {
        if (addServers != null) {
            validateAddServers(addServers, problems);
            return;
        }
        if (server && edge) {
            problems.add("--edge applies to a node, not to --server");
        }
        if (name != null && !name.matches(NAME)) {
            problems.add("--name must be 1 to 32 lower-case letters, digits or dashes, starting with a letter");
        }
        if (!RegionName.isValidOrEmpty(region)) {
            problems.add("--region " + RegionName.RULE);
        }
        if (containers && allowEmulation) {
            problems.add("choose either --containers or --allow-emulation");
        }
        if (!List.of(Port.HTTP, Port.WIREGUARD).containsAll(skippedPorts)) {
            problems.add("--skip-port must be 80 or 51820, the ports that a cluster can configure");
        }
        backup.validate(givenOptions().stream().map(OptionSpec::longestName).toList(), problems);
        if (join == null) {
            validateNewCluster(problems);
            return;
        }
        if (fingerprint == null || !fingerprint.matches("sha256:[0-9a-fA-F]{64}")) {
            problems.add("--join requires --fingerprint, as sha256: and 64 hexadecimal digits");
        }
        if (tokenFile == null) {
            problems.add("--join requires --token-file");
        }
        if (!org.equals("main")
                || wildcard
                || Stream.of(domain, email, tlsCert, tlsKey, acmeDirectory, acmeCaFile)
                        .anyMatch(Objects::nonNull)) {
            problems.add(
                    "--domain, --email, --org, --wildcard, --tls-* and --acme-* apply to a new cluster, not to --join");
        }
    }

    private void validateAddServers(int count, Collection<String> problems) {
        if (count < 1 || count > MAX_NEW_SERVERS) {
            problems.add("--add-servers must be 1 to " + MAX_NEW_SERVERS);
        }
        if (givenOptions().stream()
                .anyMatch(option -> !List.of("--add-servers", "--json").contains(option.longestName()))) {
            problems.add("--add-servers cannot be combined with other flags, except --json");
        }
    }

    private Set<OptionSpec> givenOptions() {
        return Objects.requireNonNull(spec).commandLine().getParseResult().matchedOptionsSet();
    }

    private void validateNewCluster(Collection<String> problems) {
        if (fingerprint != null || tokenFile != null || server || edge || !skippedPorts.isEmpty()) {
            problems.add("--fingerprint, --token-file, --server, --edge and --skip-port require --join");
        }
        if (email != null && !email.matches("[^@\\s]+@[^@\\s]+\\.[^@\\s]+")) {
            problems.add("--email must be an email address");
        }
        if (!org.matches(NAME)) {
            problems.add("--org must be 1 to 32 lower-case letters, digits or dashes, starting with a letter");
        }
        if (acmeDirectory != null && !acmeDirectory.startsWith("https://")) {
            problems.add("--acme-directory must be an https:// URL");
        }
        if (acmeCaFile != null && !Files.isRegularFile(acmeCaFile)) {
            problems.add("--acme-ca-file: " + acmeCaFile + " is not a file");
        }
        Map<String, String> given = new HashMap<>();
        Optional.ofNullable(domain).ifPresent(value -> given.put("--domain", value));
        Optional.ofNullable(tlsCert).ifPresent(value -> given.put("--tls-cert", value.toString()));
        Optional.ofNullable(tlsKey).ifPresent(value -> given.put("--tls-key", value.toString()));
        List<String> errors = new ArrayList<>();
        ApiDomain.of(given, errors).checkFiles(errors, Clock.systemUTC());
        if (errors.isEmpty() && wildcard && tlsCert != null && tlsKey != null) {
            String name = "*." + domain();
            new ApiDomain(name, new ApiCertificateSource.OwnFiles(name, tlsCert, tlsKey))
                    .checkFiles(errors, Clock.systemUTC());
        }
        problems.addAll(errors);
        if (errors.isEmpty() && usesAcme() && email == null) {
            problems.add("--domain requires --email, the contact for the CA, or your own certificate with --tls-cert");
        }
    }

    @Override
    public int run() {
        try {
            requireInstalled();
            Host host = new Host(System.err);
            Report summary = addServers != null
                    ? new ServerInvitations(host).run(addServers)
                    : backup.restore != null
                            ? new RestoredMachine(host, this, backup.restore).run(driverChoice(host))
                            : join == null ? create(host) : join(host, join);
            if (json) {
                System.out.println(Json.object()
                        .put("schema", "vt.setup/v1")
                        .set("item", Json.MAPPER.valueToTree(summary))
                        .toPrettyString());
            } else {
                summary.print(System.out);
            }
            return summary.exitCode();
        } catch (SetupException e) {
            System.err.println("error: " + e.getMessage() + "\n  fix: " + e.fix());
        } catch (IOException e) {
            System.err.println("error: the setup failed: " + e + "\n  fix: correct the cause and repeat the command");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return 1;
    }

    private static void requireInstalled() throws SetupException {
        if (!Files.exists(Path.of("/usr/lib/vt/current"))) {
            throw new SetupException(
                    "the vt package is not installed on this machine",
                    "install the deb or the archive that ./dev package builds; or, in a checkout, run: ./dev up");
        }
        if (!"root".equals(System.getProperty("user.name"))) {
            throw new SetupException("vt setup must run as root", "repeat the command with sudo");
        }
        if (!Files.isDirectory(Path.of("/run/systemd/system"))) {
            throw new SetupException(
                    "vt setup needs systemd, which is not running", "run the roles yourself: vt server run --help");
        }
    }

    private Summary create(Host host) throws IOException, InterruptedException, SetupException {
        if (!Files.exists(Service.SERVER.configFile())
                && !Files.exists(Service.SERVER.dataDir().resolve("master.key"))
                && Members.isEnrolled(Service.AGENT)) {
            throw new SetupException(
                    "this machine has joined a cluster, so it cannot start a new one",
                    "repeat the command with which it joined, or check it with: systemctl status vt-agent");
        }
        return new FirstMachine(host, this).run(driverChoice(host), _ -> {});
    }

    private Report join(Host host, ServerAddress seed) throws IOException, InterruptedException, SetupException {
        if (edge && !Members.isEnrolled(Service.AGENT)) {
            throw new SetupException(
                    "an edge needs an agent on its machine",
                    "first run the command that this prints: vt nodes tokens create");
        }
        String ca = Objects.requireNonNull(fingerprint).toLowerCase(Locale.ROOT);
        Members.Enrollment enrollment =
                new Members.Enrollment(seed, ca, name(), address(host, Optional.of(seed.host())), region);
        Members members = new Members(host, enrollment);
        members.requireSameCluster();
        if (server) {
            Report added =
                    new FurtherServer(host, enrollment).run(this::token, driverChoice(host), () -> checkPorts(host));
            Files.deleteIfExists(SAVED_TOKEN);
            return added;
        }
        List<String> warnings = new ArrayList<>(checkPorts(host));
        if (Members.isEnrolled(edge ? Service.EDGE : Service.AGENT)) {
            warnings.addAll(enrollment.unchangedRegion());
        }
        DriverChoice choice = driverChoice(host);
        choice.check();
        NodeFacts node = members.startAgent(this::token, choice);
        if (edge) {
            members.startEdge(this::token);
        }
        Files.deleteIfExists(SAVED_TOKEN);
        return new Summary(node.driver(), node.isolation(), null, warnings);
    }

    /** A machine cannot read the cluster's configuration before it joins, so the default ports are assumed. */
    private List<String> checkPorts(Host host) throws IOException, InterruptedException, SetupException {
        List<Port> ports = new ArrayList<>(Port.ofAgent(RoleSettings.of(Service.AGENT)));
        if (!Members.isEnrolled(Service.AGENT)) {
            ports.add(Port.wireguard(Port.WIREGUARD, true));
        }
        if (edge || server) {
            ports.addAll(Port.http(RoleSettings.of(Service.EDGE), Port.HTTP));
            ports.addAll(Port.ofEdge(RoleSettings.of(Service.EDGE)));
        }
        ports.removeIf(port -> skippedPorts.contains(port.number()));
        return new PortCheck(host)
                .require(
                        ports,
                        "If the cluster uses another port instead of 80 or 51820 (edge.http_port,"
                                + " network.wireguard_port), add --skip-port PORT.");
    }

    private DriverChoice driverChoice(Host host) {
        Shell.Terminals terminals = Terminals.detect();
        boolean interactive = !json && terminals.err() && (terminals.in() || "-".equals(tokenFile));
        ContainerOffer offer =
                new ContainerOffer(question -> interactive ? host.ask(question) : Optional.empty(), flag -> {
                    if ("-".equals(tokenFile)) {
                        host.write(SAVED_TOKEN, token().getBytes(StandardCharsets.UTF_8), "root");
                    }
                    return commandWith(flag);
                });
        Optional<Fallback> fallback = containers
                ? Optional.of(Fallback.CONTAINERS)
                : allowEmulation ? Optional.of(Fallback.EMULATION) : Optional.empty();
        return new DriverChoice(host, offer, fallback);
    }

    /** Returns this command with one more flag. */
    String commandWith(String flag) {
        List<String> words = new ArrayList<>(List.of("sudo", "vt", "setup"));
        for (OptionSpec option : givenOptions()) {
            if (option.typeInfo().isBoolean()) {
                words.add(option.longestName());
                continue;
            }
            for (String value : option.originalStringValues()) {
                boolean fromStdin = option.longestName().equals("--token-file") && value.equals("-");
                words.add(option.longestName());
                words.add(JoinCommand.quoted(fromStdin ? SAVED_TOKEN.toString() : value));
            }
        }
        words.add(flag);
        return String.join(" ", words);
    }

    private String token() throws IOException {
        if (token == null) {
            try (InputStream in = "-".equals(tokenFile)
                    ? System.in
                    : Files.newInputStream(Path.of(Objects.requireNonNull(tokenFile)))) {
                token = new String(in.readNBytes(MAX_TOKEN_BYTES), StandardCharsets.UTF_8).strip();
            }
        }
        return token;
    }

    String domain() {
        return Hostname.normalize(Objects.requireNonNull(domain)).orElseThrow();
    }

    /** The cluster's CA signs for local names. */
    boolean usesAcme() {
        return domain != null
                && tlsCert == null
                && !domain().matches(".*\\.(localhost|local|internal)|(.*\\.)?home\\.arpa");
    }

    String email() {
        return Objects.requireNonNullElse(email, "admin@vt.internal");
    }

    String name() throws IOException {
        return name != null ? name : MachineName.of(Files.readString(Path.of("/proc/sys/kernel/hostname")));
    }

    String address(Host host, Optional<String> destination) throws IOException, InterruptedException, SetupException {
        if (address != null) {
            return address.getHostAddress();
        }
        return host.address(destination)
                .orElseThrow(() -> new SetupException(
                        "cannot find an IP address of this machine", "repeat the command with --address ADDRESS"));
    }
}
