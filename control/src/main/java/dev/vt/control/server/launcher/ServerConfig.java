package dev.vt.control.server.launcher;

import dev.vt.control.apps.registry.RegistrySettings;
import dev.vt.control.cluster.membership.ServerAddresses;
import dev.vt.images.RegistryHost;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.NearestName;
import dev.vt.overlay.address.Ipv6Prefix;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What {@code vt server init|run|join} was told.
 *
 * @param dev allows plain HTTP on loopback
 * @param postgresUrl null: the embedded one
 * @param raft whether the log is to be kept by Raft; a directory that is in Raft mode stays so
 * @param raftListen for the other servers, in Raft mode
 * @param join of {@code join} only
 * @param plainRegistries image registries that are spoken to without TLS, {@code host:port}
 * @param privateRegistries image registries that may be asked although their addresses are private, {@code host[:port]}
 * @param advertise by which name or address the other servers reach this one; empty: by what it listens on
 * @param overlayPrefix of the cluster that this server makes; null: a random local one
 */
public record ServerConfig(
        Command command,
        Path dataDir,
        InetSocketAddress listen,
        InetSocketAddress grpcListen,
        @Nullable URI postgresUrl,
        boolean dev,
        boolean raft,
        InetSocketAddress raftListen,
        @Nullable Join join,
        Set<String> plainRegistries,
        Set<String> privateRegistries,
        String advertise,
        @Nullable String overlayPrefix) {
    /**
     * @param tokenFile holds an enrollment token of kind server
     * @param server {@code host:port} of another server's gRPC port
     * @param authority the cluster's {@code ca.pem}
     * @param name of this server in the cluster
     * @param masterKey a copy of the cluster's {@code master.key}
     */
    public record Join(Path tokenFile, String server, Path authority, String name, Path masterKey) {}

    public ServerConfig {
        plainRegistries = Set.copyOf(plainRegistries);
        privateRegistries = Set.copyOf(privateRegistries);
    }

    /** How others reach this server in Raft mode. */
    public ServerAddresses addresses() {
        return ServerAddresses.parse(
                        List.of(url(dev ? "http" : "https", listen), url("grpc", grpcListen), url("raft", raftListen)))
                .orElseThrow(() -> new IllegalArgumentException("Raft mode needs fixed ports"));
    }

    private String url(String scheme, InetSocketAddress address) {
        String host = advertise.isEmpty() ? address.getAddress().getHostAddress() : advertise;
        return scheme + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
    }

    /** The registry options, and the names of this server: the advertised one and its host name. */
    public RegistrySettings registrySettings() {
        List<String> names = Stream.of(advertise, hostName())
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        return new RegistrySettings(advertise, names, plainRegistries, privateRegistries);
    }

    /** Read from the kernel, because {@link InetAddress#getLocalHost} waits for DNS. Empty if it is no valid DNS name. */
    private static String hostName() {
        try {
            String name = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
            return name.matches("[A-Za-z]([A-Za-z0-9.-]*[A-Za-z0-9])?") ? name : "";
        } catch (IOException e) {
            return "";
        }
    }

    /** The verb. */
    public enum Command {
        INIT,
        RUN,
        JOIN
    }

    /** Thrown with everything that is wrong, not only the first. */
    public static final class InvalidException extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient List<String> errors;

        InvalidException(List<String> errors) {
            super(String.join("; ", errors));
            this.errors = List.copyOf(errors);
        }

        public List<String> errors() {
            return errors;
        }
    }

    public static final String USAGE = """
            Usage: vt server init|run --data-dir DIR [--listen HOST:PORT] [--grpc-listen HOST:PORT]
                                      [--mode direct|raft] [--raft-listen HOST:PORT] [--advertise HOST]
                                      [--postgres-url URL] [--dev] [--overlay-prefix PREFIX]
                                      [--plain-registries HOST:PORT,...] [--private-registries HOST,...]
                   vt server join --data-dir DIR --server HOST:PORT --token-file FILE --ca FILE --master-key FILE
                                  --name NAME [--listen HOST:PORT] [--grpc-listen HOST:PORT]
                                  [--raft-listen HOST:PORT] [--advertise HOST] [--dev]

            A server of the control plane: it decides, and keeps the log.
              init    sets up the data directory, and ends
              run     sets it up if it is new, and serves until stopped
              join    makes the data directory that of one more server of a cluster in Raft mode, and ends
            On the data of a server: vt server backup, restore, recover-operator, keys. Of a running one: vt server status, leave.
            In Raft mode a server keeps its addresses: after join, or the first run, --data-dir is enough.

              --data-dir DIR             database, keys and images; lost with it: everything
              --listen HOST:PORT         the API for people and programs, default 127.0.0.1:8440
              --grpc-listen HOST:PORT    for agents and edges, default [::1]:8441
              --mode MODE                direct: this server alone (default); raft: several servers keep the log
              --raft-listen HOST:PORT    for the other servers, default 127.0.0.1:8442
              --advertise HOST           the name or address at which clients, nodes and other servers reach this one;
                                         it is added to the TLS certificate
              --server HOST:PORT         the gRPC port of a server of the cluster
              --token-file FILE          holds an enrollment token of kind server
              --ca FILE                  the cluster's ca.pem
              --master-key FILE          the cluster's master.key; it is copied
              --name NAME                of this server in the cluster
              --postgres-url URL         this PostgreSQL instead of the embedded one; several servers with a copy of one
                                         master.key may share it: one leads, the others stand by
              --dev                      plain HTTP, on loopback only
              --overlay-prefix PREFIX    of nodes and instances, a /48, /56 or /64, local (fd00::/8) or yours in the internet;
                                         fixed once the cluster is there; default: a random local /48
              --plain-registries LIST    image registries that are spoken to without TLS
              --private-registries LIST  adds to the configuration key registry.private_hosts; plain registries are included
            """;

    private static final Set<String> JOIN_VALUES = Set.of("--server", "--token-file", "--ca", "--master-key", "--name");
    private static final Set<String> VALUES = Set.of(
            "--data-dir",
            "--listen",
            "--grpc-listen",
            "--raft-listen",
            "--mode",
            "--postgres-url",
            "--advertise",
            "--overlay-prefix",
            "--plain-registries",
            "--private-registries",
            "--server",
            "--token-file",
            "--ca",
            "--master-key",
            "--name");
    private static final Set<String> FLAGS = Set.of("--dev");
    private static final Set<Integer> LENGTHS = Set.of(48, 56, 64);
    private static final List<Ipv6Prefix> UNICAST = List.of(Ipv6Prefix.parse("fd00::/8"), Ipv6Prefix.parse("2000::/3"));

    /** With which this server says where it is reached. */
    public SortedMap<String, String> addressFlags() {
        SortedMap<String, String> flags = new TreeMap<>();
        flags.put("--listen", text(listen));
        flags.put("--grpc-listen", text(grpcListen));
        flags.put("--raft-listen", text(raftListen));
        if (!advertise.isEmpty()) {
            flags.put("--advertise", advertise);
        }
        if (dev) {
            flags.put("--dev", "true");
        }
        return flags;
    }

    private static String text(InetSocketAddress address) {
        String host = address.getAddress().getHostAddress();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
    }

    /** @param args after {@code server} */
    public static ServerConfig parse(String... args) throws InvalidException {
        return parse(new TreeMap<>(), args);
    }

    /**
     * @param kept flags of an earlier run, for those that are not given
     * @param args after {@code server}
     */
    public static ServerConfig parse(SortedMap<String, String> kept, String... args) throws InvalidException {
        List<String> errors = new ArrayList<>();
        TreeMap<String, String> given = new TreeMap<>();
        Deque<String> rest = new ArrayDeque<>(List.of(args));
        Command command = command(rest.pollFirst(), errors);
        while (!rest.isEmpty()) {
            String arg = rest.removeFirst();
            String[] parts = arg.split("=", 2);
            String name = parts[0];
            if (VALUES.contains(name)) {
                String value = parts.length == 2 ? parts[1] : rest.pollFirst();
                if (value == null) {
                    errors.add(name + " needs a value");
                } else if (given.put(name, value) != null) {
                    errors.add(name + " is given twice");
                }
            } else if (FLAGS.contains(arg)) {
                given.put(arg, "true");
            } else {
                errors.add("unknown argument " + name + nearest(name));
            }
        }
        kept.forEach(given::putIfAbsent);
        Path dataDir = given.containsKey("--data-dir") ? Path.of(given.get("--data-dir")) : null;
        if (dataDir == null) {
            errors.add("--data-dir is needed");
        }
        InetSocketAddress listen = address("--listen", given.getOrDefault("--listen", "127.0.0.1:8440"), errors);
        InetSocketAddress grpc = address("--grpc-listen", given.getOrDefault("--grpc-listen", "[::1]:8441"), errors);
        InetSocketAddress raftListen =
                address("--raft-listen", given.getOrDefault("--raft-listen", "127.0.0.1:8442"), errors);
        String mode = given.getOrDefault("--mode", "direct");
        if (!Set.of("direct", "raft").contains(mode)) {
            errors.add("--mode must be direct or raft");
        }
        Join join = join(command, given, errors);
        boolean dev = given.containsKey("--dev");
        if (dev && listen != null && !listen.getAddress().isLoopbackAddress()) {
            errors.add("--dev serves plain HTTP, so --listen must be a loopback address");
        }
        URI postgres = postgres(given.get("--postgres-url"), errors);
        String advertise = given.getOrDefault("--advertise", "").replaceAll("^\\[(.*)]$", "$1");
        String overlay = overlayPrefix(given.get("--overlay-prefix"), errors);
        if (overlay != null && join != null) {
            errors.add("--overlay-prefix is for the first server; the cluster has its prefix");
        }
        if (listen != null && grpc != null && raftListen != null && (mode.equals("raft") || join != null)) {
            reachable(advertise, join, List.of(listen, grpc, raftListen), errors);
        }
        list(given, "--plain-registries").stream()
                .filter(host -> !RegistryHost.isValid(host))
                .forEach(host -> errors.add("--plain-registries: " + host + " is not HOST[:PORT]"));
        if (!errors.isEmpty() || dataDir == null || listen == null || grpc == null || raftListen == null) {
            throw new InvalidException(errors);
        }
        return new ServerConfig(
                command,
                dataDir,
                listen,
                grpc,
                postgres,
                dev,
                mode.equals("raft"),
                raftListen,
                join,
                list(given, "--plain-registries"),
                list(given, "--private-registries"),
                advertise,
                overlay);
    }

    /** A1 of network.md. */
    private static @Nullable String overlayPrefix(@Nullable String said, List<String> errors) {
        if (said == null) {
            return null;
        }
        try {
            Ipv6Prefix prefix = Ipv6Prefix.parse(said);
            boolean whole = prefix.address()
                    .equals(Ipv6Prefix.parse(said.split("/", 2)[0]).address());
            if (whole && LENGTHS.contains(prefix.length()) && UNICAST.stream().anyMatch(all -> all.contains(prefix))) {
                return prefix.toString();
            }
        } catch (IllegalArgumentException notIpv6) {
            errors.add("--overlay-prefix: " + notIpv6.getMessage());
        }
        errors.add(
                ErrorCode.PREFIX_INVALID.code()
                        + ": --overlay-prefix must be a /48, /56 or /64 of fd00::/8 or 2000::/3, for example fd12:3456:789a::/48");
        return null;
    }

    private static Set<String> list(Map<String, String> given, String flag) {
        Set<String> out = new TreeSet<>(List.of(given.getOrDefault(flag, "").split(",")));
        out.remove("");
        return out;
    }

    /** What a server says of itself when it joins stays: an address that nobody reaches would be found out late. */
    private static void reachable(
            String advertise, @Nullable Join join, List<InetSocketAddress> listen, List<String> errors) {
        if (!advertise.isEmpty()) {
            return;
        }
        if (listen.stream().anyMatch(address -> address.getAddress().isAnyLocalAddress())) {
            errors.add(
                    "a server that listens on all addresses must say by which the others reach it: --advertise HOST");
        }
        boolean far = join != null && !join.server().matches("(127\\.[0-9.]+|\\[::1]|localhost):[0-9]+");
        if (far && listen.stream().anyMatch(address -> address.getAddress().isLoopbackAddress())) {
            errors.add("the other servers cannot reach this one on a loopback address: give --listen, --grpc-listen and"
                    + " --raft-listen, or --advertise HOST");
        }
    }

    private static @Nullable Join join(Command command, Map<String, String> given, List<String> errors) {
        for (String name : new TreeSet<>(JOIN_VALUES)) {
            if (command == Command.JOIN && !given.containsKey(name)) {
                errors.add(name + " is needed");
            } else if (command != Command.JOIN && given.containsKey(name)) {
                errors.add(name + " belongs to join");
            }
        }
        if (command != Command.JOIN || !given.keySet().containsAll(JOIN_VALUES)) {
            return null;
        }
        return new Join(
                Path.of(given.getOrDefault("--token-file", "")),
                given.getOrDefault("--server", ""),
                Path.of(given.getOrDefault("--ca", "")),
                given.getOrDefault("--name", ""),
                Path.of(given.getOrDefault("--master-key", "")));
    }

    private static Command command(@Nullable String word, List<String> errors) {
        if ("init".equals(word)) {
            return Command.INIT;
        }
        if ("join".equals(word)) {
            return Command.JOIN;
        }
        if (!"run".equals(word)) {
            errors.add(
                    word == null
                            ? "init, run or join is needed"
                            : "unknown command " + word + ", init, run or join is needed");
        }
        return Command.RUN;
    }

    private static String nearest(String name) {
        List<String> known = new ArrayList<>(VALUES);
        known.addAll(FLAGS);
        known.sort(null);
        Optional<String> near = NearestName.of(name, known);
        return near.map(n -> ", did you mean " + n + "?").orElse("");
    }

    private static @Nullable InetSocketAddress address(String flag, String text, List<String> errors) {
        int colon = text.lastIndexOf(':');
        if (colon > 0) {
            String host = text.substring(0, colon);
            if (host.startsWith("[") && host.endsWith("]")) {
                host = host.substring(1, host.length() - 1);
            }
            try {
                int port = Integer.parseInt(text.substring(colon + 1));
                if (port >= 0 && port <= 65535) {
                    return new InetSocketAddress(InetAddress.getByName(host), port);
                }
            } catch (NumberFormatException e) {
                errors.add(flag + " has no port number: " + text);
                return null;
            } catch (UnknownHostException e) {
                errors.add(flag + " names an unknown host: " + text);
                return null;
            }
        }
        errors.add(flag + " must be HOST:PORT: " + text);
        return null;
    }

    /** {@code postgresql://user:password@host:port/database}. */
    private static @Nullable URI postgres(@Nullable String text, List<String> errors) {
        if (text == null) {
            return null;
        }
        try {
            URI uri = URI.create(text);
            if (("postgresql".equals(uri.getScheme()) || "postgres".equals(uri.getScheme()))
                    && uri.getHost() != null
                    && uri.getPath() != null
                    && uri.getPath().length() > 1) {
                return uri;
            }
        } catch (IllegalArgumentException e) {
            errors.add("--postgres-url is not a URL");
            return null;
        }
        errors.add("--postgres-url must be postgresql://user@host:port/database");
        return null;
    }
}
