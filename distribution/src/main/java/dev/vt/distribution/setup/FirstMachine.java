package dev.vt.distribution.setup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.cli.node.JoinCommand;
import dev.vt.control.network.certificate.ApiCertificate;
import dev.vt.control.server.launcher.LocalApi;
import dev.vt.identity.ServerAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Sets up the first machine of a cluster: a server, its operator, an agent and an edge. */
final class FirstMachine {
    private static final String LOCAL_APP_DOMAIN = "apps.internal";
    private static final int CONNECT_MILLIS = 1000;

    private final Host host;
    private final SetupRole flags;
    private final RoleSettings settings;
    private final String address;
    private final Path dataDir;
    private final Operator operator;
    private final Optional<String> domain;

    FirstMachine(Host host, SetupRole flags) throws IOException, InterruptedException, SetupException {
        this.host = host;
        this.flags = flags;
        RoleSettings existing = RoleSettings.of(Service.SERVER);
        Optional<String> advertised = existing.string("advertise");
        this.address = advertised.isPresent() ? advertised.get() : flags.address(host, Optional.empty());
        if (flags.address != null && !address.equals(flags.address(host, Optional.empty()))) {
            throw new SetupException("this cluster was set up with the address " + address, "omit --address");
        }
        this.settings = withDomain(ServerSettings.withAddress(existing, address));
        this.dataDir = settings.path("data_dir", Service.SERVER.dataDir());
        this.domain = settings.string("domain");
        this.operator = new Operator(url(address), dataDir.resolve("ca.pem"));
    }

    /** Without {@code --domain}, the settings of an earlier run stay. */
    private RoleSettings withDomain(RoleSettings base) {
        if (flags.domain == null) {
            return base;
        }
        String name = flags.domain();
        RoleSettings named = base.with("domain", name);
        if (flags.tlsCert != null) {
            return named.without("acme")
                    .without("acme_challenge_dir")
                    .with("tls_cert", Service.CONFIG_DIR.resolve("api.crt").toString())
                    .with("tls_key", Service.CONFIG_DIR.resolve("api.key").toString());
        }
        RoleSettings managed = named.without("tls_cert").without("tls_key");
        return flags.usesAcme()
                ? managed.with("acme", true).withDefault("acme_challenge_dir", Service.CHALLENGE_DIR.toString())
                : managed.without("acme").without("acme_challenge_dir");
    }

    /** Runs once the server has started, before this machine becomes a node. */
    @FunctionalInterface
    interface Preparation {
        void run(Path dataDir) throws IOException, InterruptedException, SetupException;
    }

    Operator operator() {
        return operator;
    }

    Summary run(DriverChoice choice, Preparation preparation) throws IOException, InterruptedException, SetupException {
        List<String> warnings = new ArrayList<>(checkPorts());
        choice.check();
        startServer();
        preparation.run(dataDir);
        Path code = dataDir.resolve("bootstrap-code");
        if (Files.exists(code)) {
            host.step("Creating the operator " + flags.email());
            operator.bootstrap(code, flags.email(), flags.org);
        }
        String fingerprint = operator.fingerprint();
        JsonNode config = operator.call("config", "get");
        warnings.addAll(checkConfiguredPorts(config));
        String appDomain = configureCluster(config);
        signInSudoUser(fingerprint);
        ServerAddress grpc = new ServerAddress(address, port("grpc_listen"));
        // The public address of a machine behind NAT may be unreachable from the machine itself.
        Members members = new Members(
                host,
                new Members.Enrollment(
                        new ServerAddress("localhost", grpc.port()), fingerprint, flags.name(), address, flags.region));
        NodeFacts node = members.startAgent(() -> operator.enrollmentToken("node"), choice);
        members.startEdge(() -> operator.enrollmentToken("edge"));
        assignRegion();
        Optional<String> delegation = flags.wildcard ? requestWildcard() : Optional.empty();
        Optional<Path> recoveryFile = flags.backup.addStore(host, operator);
        BackupFlags.warning(operator).ifPresent(warnings::add);
        Optional<String> warning = awaitCertificate();
        warning.ifPresent(warnings::add);
        boolean hasCertificate = warning.isEmpty()
                && (settings.isTrue("acme") || settings.string("tls_cert").isPresent());
        String console = url(hasCertificate ? domain.orElseThrow() : address);
        String byFingerprint = "vt login " + url(address) + " --fingerprint " + fingerprint;
        return new Summary(
                node.driver(),
                node.isolation(),
                new Summary.Cluster(
                        console,
                        passwordLink(console).orElse(null),
                        appDomain,
                        delegation.orElse(null),
                        address,
                        fingerprint,
                        hasCertificate ? "vt login " + console : byFingerprint,
                        byFingerprint,
                        JoinCommand.of(operator.enrollmentToken("node"), "node", grpc.toString(), fingerprint)
                                + (flags.region.isEmpty() ? "" : " --region " + flags.region),
                        dataDir.resolve("master.key").toString(),
                        recoveryFile.map(Path::toString).orElse(null)),
                warnings);
    }

    /** The first server registers itself without a region, and a repeated setup enrolls nothing. */
    private void assignRegion() throws IOException, SetupException {
        if (!flags.region.isEmpty()) {
            String serverId = Files.readString(dataDir.resolve("server-id")).strip();
            operator.call("regions", "assign", flags.region, flags.name(), serverId);
        }
    }

    /** The HTTP port of an existing cluster is known only once its server runs. */
    private List<String> checkPorts() throws IOException, InterruptedException, SetupException {
        RoleSettings edge = RoleSettings.of(Service.EDGE);
        List<Port> ports = new ArrayList<>(Port.ofServer(settings));
        ports.addAll(Port.ofAgent(RoleSettings.of(Service.AGENT)));
        if (!Files.exists(dataDir.resolve("ca.pem"))) {
            ports.addAll(Port.http(edge, Port.HTTP));
        }
        ports.addAll(Port.ofEdge(edge));
        return new PortCheck(host).require(ports, "");
    }

    private List<String> checkConfiguredPorts(JsonNode config)
            throws IOException, InterruptedException, SetupException {
        List<Port> ports = new ArrayList<>(Port.http(
                RoleSettings.of(Service.EDGE), config.findPath("http_port").asInt(Port.HTTP)));
        int wireguard = config.findPath("wireguard_port").asInt(Port.WIREGUARD);
        ports.add(Port.wireguard(wireguard, false));
        return new PortCheck(host)
                .require(ports, "").stream()
                        .map(warning ->
                                warning + ". Or, before you add a machine: vt config set network.wireguard_port="
                                        + (wireguard + 1))
                        .toList();
    }

    private void startServer() throws IOException, InterruptedException, SetupException {
        boolean restart = Files.deleteIfExists(dataDir.resolve(ApiCertificate.ERROR_FILE));
        if (!domain.equals(RoleSettings.of(Service.SERVER).string("domain"))) {
            Files.deleteIfExists(dataDir.resolve(ApiCertificate.STORED_FILE));
        }
        if (flags.tlsCert != null && flags.tlsKey != null) {
            String group = Service.SERVER.user();
            host.write(Service.CONFIG_DIR.resolve("api.crt"), Files.readAllBytes(flags.tlsCert), group);
            host.write(Service.CONFIG_DIR.resolve("api.key"), Files.readAllBytes(flags.tlsKey), group);
        }
        restart |= flags.backup.openDirectory(host);
        host.start(Service.SERVER, settings, restart);
        // The server opens the gRPC port last.
        host.await(Service.SERVER, "the server to start", () -> isListening(port("grpc_listen")));
        host.await(Service.SERVER, "the server to be ready", () -> LocalApi.isReady(dataDir));
    }

    /** Returns the domain of apps. An operator's own choice of it is replaced only by {@code --domain}. */
    private String configureCluster(JsonNode config) throws IOException, SetupException {
        String current = config.findPath("app_domain").asText();
        String appDomain = flags.domain != null ? flags.domain() : current.isEmpty() ? LOCAL_APP_DOMAIN : current;
        List<String> command = new ArrayList<>(List.of("config", "set", "edge.app_domain=" + appDomain));
        if (flags.email != null) {
            command.add("acme.email=" + flags.email);
        }
        if (flags.acmeDirectory != null) {
            command.add("acme.directory=" + flags.acmeDirectory);
        }
        if (flags.acmeCaFile != null) {
            command.add("acme.trusted_ca=" + Files.readString(flags.acmeCaFile));
        }
        operator.call(command.toArray(String[]::new));
        return appDomain;
    }

    /** Returns the DNS record that the order needs, if any. The server retries the order once the record exists. */
    private Optional<String> requestWildcard() throws SetupException {
        if (flags.tlsCert != null && flags.tlsKey != null) {
            host.step("Uploading the wildcard certificate");
            operator.call(
                    "certs",
                    "wildcard",
                    "upload",
                    "--cert=" + flags.tlsCert.toAbsolutePath(),
                    "--key=" + flags.tlsKey.toAbsolutePath());
            return Optional.empty();
        }
        host.step("Requesting the wildcard certificate");
        return operator.call("certs", "wildcard", "manage")
                .findPath("records")
                .valueStream()
                .map(record -> record.path("name").asText() + " NS "
                        + record.path("value").asText())
                .findFirst();
    }

    /** Runs as that user, so that root writes nothing below their home directory. */
    private void signInSudoUser(String fingerprint) throws IOException, InterruptedException {
        String user = System.getenv().getOrDefault("SUDO_USER", "root");
        if (user.equals("root")
                || host.runVtAs(user, List.of("auth", "status", "--server=" + url(address)), "")
                        .ok()) {
            return;
        }
        Host.Result result = host.runVtAs(
                user,
                List.of("login", url(address), "--fingerprint=" + fingerprint, "--token-file=-"),
                operator.token().orElse(""));
        host.step(result.ok() ? "Signed in the client of " + user : "Cannot sign in " + user + ": " + result.output());
    }

    /** Returns a warning if the CA issued no certificate. The cluster works without one. */
    private Optional<String> awaitCertificate() throws IOException, InterruptedException, SetupException {
        Path stored = dataDir.resolve(ApiCertificate.STORED_FILE);
        Path error = dataDir.resolve(ApiCertificate.ERROR_FILE);
        if (!settings.isTrue("acme") || Files.exists(stored)) {
            return Optional.empty();
        }
        String name = domain.orElseThrow();
        host.step("Waiting for the certificate of " + name);
        host.await(Service.SERVER, "the certificate", () -> Files.exists(stored) || Files.exists(error));
        return Files.exists(stored)
                ? Optional.empty()
                : Optional.of(name + " has no certificate yet: "
                        + Files.readString(error).strip() + ". Point the name at " + address
                        + " and open port 80; then run: sudo vt setup");
    }

    /** Only until the setup has succeeded once, because the link would reset a password. */
    private Optional<String> passwordLink(String console) throws IOException, SetupException {
        Path marker = completionMarker(dataDir);
        if (Files.exists(marker)) {
            return Optional.empty();
        }
        String email = operator.call("auth", "status").findPath("email").asText();
        String link = operator.call("users", "invite", email).findPath("link").asText();
        Files.createFile(marker);
        return Optional.of(console + link.substring(link.indexOf("/invite#")));
    }

    static Path completionMarker(Path dataDir) {
        return dataDir.resolveSibling("setup-complete");
    }

    private int port(String key) {
        return ServerSettings.port(settings, key);
    }

    private String url(String hostName) {
        return "https://" + new ServerAddress(hostName, port("listen"));
    }

    private static boolean isListening(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress("localhost", port), CONNECT_MILLIS);
            return true;
        } catch (IOException closed) {
            return false;
        }
    }
}
