package dev.vt.control.server.launcher;

import dev.vt.control.apps.registry.RegistrySettings;
import dev.vt.control.cluster.membership.ServerAddresses;
import dev.vt.images.RegistryHost;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.RegionName;
import dev.vt.overlay.address.Ipv6Prefix;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The validated configuration of {@code vt server init}, {@code run} and {@code join}.
 *
 * @param dev whether plain HTTP is served, on loopback only
 * @param postgresUrl null to use the embedded PostgreSQL
 * @param raft whether Raft replicates the event log; a data directory that is in Raft mode stays in it
 * @param raftListen the address for the other servers in Raft mode
 * @param join null unless the command is {@code join}
 * @param plainRegistries image registries that are contacted without TLS, {@code host:port}
 * @param privateRegistries image registries that may have private addresses, {@code host[:port]}
 * @param advertise the name or address at which others reach this server; empty to use the listen addresses
 * @param overlayPrefix the IPv6 prefix of a new cluster; null for a random local one
 * @param region the region of a new server; empty for none
 * @param fenceHook the program that powers off a node; null if there is none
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
        @Nullable String overlayPrefix,
        @Nullable Path fenceHook,
        String region,
        ApiDomain domain) {
    /**
     * The options of {@code vt server join}.
     *
     * @param tokenFile the file with an enrollment token of kind server
     * @param server {@code host:port} of another server's gRPC port
     * @param authority the cluster's {@code ca.pem}
     * @param name this server's name in the cluster
     * @param masterKey a copy of the cluster's {@code master.key}
     */
    public record Join(Path tokenFile, String server, Path authority, String name, Path masterKey, String region) {}

    public ServerConfig {
        plainRegistries = Set.copyOf(plainRegistries);
        privateRegistries = Set.copyOf(privateRegistries);
    }

    /** Returns the addresses at which others reach this server in Raft mode. */
    public ServerAddresses addresses() {
        return ServerAddresses.parse(
                        List.of(url(dev ? "http" : "https", listen), url("grpc", grpcListen), url("raft", raftListen)))
                .orElseThrow(() -> new IllegalArgumentException("Raft mode needs fixed ports"));
    }

    private String url(String scheme, InetSocketAddress address) {
        String host = advertise.isEmpty() ? address.getAddress().getHostAddress() : advertise;
        return scheme + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
    }

    /** The registry options, and the names of this server: the advertised one, its domain and its host name. */
    public RegistrySettings registrySettings() {
        List<String> names = Stream.of(advertise, domain.name(), hostName())
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        return new RegistrySettings(advertise, domain.name(), names, plainRegistries, privateRegistries);
    }

    /** Read from the kernel, because {@link InetAddress#getLocalHost} waits for DNS. Empty if it is not a valid DNS name. */
    static String hostName() {
        try {
            String name = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
            return name.matches("[A-Za-z]([A-Za-z0-9.-]*[A-Za-z0-9])?") ? name : "";
        } catch (IOException e) {
            return "";
        }
    }

    /** The subcommand of {@code vt server}. */
    public enum Command {
        INIT,
        RUN,
        JOIN
    }

    /** Thrown with all configuration errors, not only the first. */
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

    public static final String DEFAULT_LISTEN = "127.0.0.1:8440";
    public static final String DEFAULT_GRPC_LISTEN = "[::1]:8441";
    public static final String DEFAULT_RAFT_LISTEN = "127.0.0.1:8442";

    private static final List<String> JOIN_FLAGS =
            List.of("--server", "--token-file", "--ca", "--master-key", "--name");
    private static final Set<Integer> LENGTHS = Set.of(48, 56, 64);
    private static final List<Ipv6Prefix> UNICAST = List.of(Ipv6Prefix.parse("fd00::/8"), Ipv6Prefix.parse("2000::/3"));

    /** Returns the flags that determine this server's addresses, in the form in which Raft mode stores them. */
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

    /**
     * Validates the flags and applies the defaults.
     *
     * @param given the values by flag name, such as {@code --listen}; a flag without a value maps to {@code true}
     */
    public static ServerConfig of(Command command, Map<String, String> given) throws InvalidException {
        List<String> errors = new ArrayList<>();
        Path dataDir = given.containsKey("--data-dir") ? Path.of(given.get("--data-dir")) : null;
        if (dataDir == null) {
            errors.add("--data-dir is required");
        }
        InetSocketAddress listen = address("--listen", given.getOrDefault("--listen", DEFAULT_LISTEN), errors);
        InetSocketAddress grpc =
                address("--grpc-listen", given.getOrDefault("--grpc-listen", DEFAULT_GRPC_LISTEN), errors);
        InetSocketAddress raftListen =
                address("--raft-listen", given.getOrDefault("--raft-listen", DEFAULT_RAFT_LISTEN), errors);
        String mode = given.getOrDefault("--mode", "direct");
        if (!Set.of("direct", "raft").contains(mode)) {
            errors.add("--mode must be direct or raft");
        }
        Join join = command == Command.JOIN ? join(given, errors) : null;
        boolean dev = given.containsKey("--dev");
        if (dev && listen != null && !listen.getAddress().isLoopbackAddress()) {
            errors.add("--dev serves plain HTTP, so --listen must be a loopback address");
        }
        URI postgres = postgres(given.get("--postgres-url"), errors);
        String advertise = given.getOrDefault("--advertise", "").replaceAll("^\\[(.*)]$", "$1");
        String overlay = overlayPrefix(given.get("--overlay-prefix"), errors);
        if (listen != null && grpc != null && raftListen != null && (mode.equals("raft") || join != null)) {
            requireReachable(advertise, join, List.of(listen, grpc, raftListen), errors);
        }
        list(given, "--plain-registries").stream()
                .filter(host -> !RegistryHost.isValid(host))
                .forEach(host -> errors.add("--plain-registries: " + host + " is not HOST[:PORT]"));
        Path fenceHook = fenceHook(given.get("--fence-hook"), errors);
        String region = given.getOrDefault("--region", "");
        if (!RegionName.isValidOrEmpty(region)) {
            errors.add("--region " + RegionName.RULE);
        }
        ApiDomain domain = ApiDomain.of(given, errors);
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
                overlay,
                fenceHook,
                region,
                domain);
    }

    private static @Nullable Path fenceHook(@Nullable String text, List<String> errors) {
        Path program = text == null ? null : Path.of(text);
        if (program != null && !(program.isAbsolute() && Files.isRegularFile(program) && Files.isExecutable(program))) {
            errors.add(
                    "--fence-hook must be the absolute path of a file that the server's user can execute, got " + text);
        }
        return program;
    }

    private static @Nullable String overlayPrefix(@Nullable String text, List<String> errors) {
        if (text == null) {
            return null;
        }
        try {
            Ipv6Prefix prefix = Ipv6Prefix.parse(text);
            boolean whole = prefix.address()
                    .equals(Ipv6Prefix.parse(text.split("/", 2)[0]).address());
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

    /** A server's addresses are fixed when it joins, so reject unreachable ones before that. */
    private static void requireReachable(
            String advertise, @Nullable Join join, List<InetSocketAddress> listen, List<String> errors) {
        if (!advertise.isEmpty()) {
            return;
        }
        if (listen.stream().anyMatch(address -> address.getAddress().isAnyLocalAddress())) {
            errors.add(
                    "a server that listens on all addresses requires --advertise HOST, so that the other servers can reach it");
        }
        boolean remote = join != null && !join.server().matches("(127\\.[0-9.]+|\\[::1]|localhost):[0-9]+");
        if (remote && listen.stream().anyMatch(address -> address.getAddress().isLoopbackAddress())) {
            errors.add("the other servers cannot reach this one on a loopback address: set --listen, --grpc-listen and"
                    + " --raft-listen, or --advertise HOST");
        }
    }

    private static @Nullable Join join(Map<String, String> given, List<String> errors) {
        List<String> missing =
                JOIN_FLAGS.stream().filter(flag -> !given.containsKey(flag)).toList();
        if (!missing.isEmpty()) {
            missing.forEach(flag -> errors.add(flag + " is required"));
            return null;
        }
        return new Join(
                Path.of(given.getOrDefault("--token-file", "")),
                given.getOrDefault("--server", ""),
                Path.of(given.getOrDefault("--ca", "")),
                given.getOrDefault("--name", ""),
                Path.of(given.getOrDefault("--master-key", "")),
                given.getOrDefault("--region", ""));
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
