package dev.vt.cli.launch.convert;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads the ports of Compose services, and judges which one serves the app's visitors. */
final class ComposePorts {
    private static final List<Integer> HTTP = List.of(80, 8080, 3000, 8000, 5000, 4000, 8888);

    /** Databases, brokers, mail, SSH, TLS, FastCGI and debuggers. A port that is published for development must not become public. */
    private static final Set<Integer> NOT_HTTP = Set.of(
            21, 22, 25, 53, 110, 143, 389, 443, 465, 587, 636, 993, 995, 1025, 1433, 1883, 2222, 3306, 5005, 5432, 5672,
            1935, 3478, 5222, 5269, 6379, 8443, 8883, 9443, 9042, 9092, 9229, 11211, 26257, 27017);

    /** NATS, IRC, Git, Minecraft and Mumble, which are often the only port of a service. */
    private static final Set<Integer> OWN_PROTOCOL = Set.of(4222, 6667, 6697, 9418, 25565, 64738);

    /** Images whose HTTP ports are for developers or other services. */
    private static final Pattern BACKING = Pattern.compile(
            "(?:.*/)?(?:postgres|postgis|pgvector|timescaledb|mysql|mariadb|mongo|redis|valkey|memcached|rabbitmq|kafka|zookeeper|clickhouse|logstash|elasticsearch|opensearch|meilisearch|minio|adminer|phpmyadmin|pgadmin|mailcatcher|mailhog|mailpit|maildev)[^/]*");

    /** Databases and debuggers, whatever their image. */
    private static final Set<Integer> INTERNAL = Set.of(1433, 3306, 5005, 5432, 6379, 9042, 9229, 11211, 26257, 27017);

    private static final Pattern SHORT_FORM = Pattern.compile(
            "(?i)(?:(?:(?<address>.*):)?(?:(?<host>\\d{1,5})(?:-\\d+)?)?:)?(?<first>\\d{1,5})(?:-(?<last>\\d{1,5}))?(?:/(?<protocol>tcp|udp))?");

    /** Each port of a range needs a route of its own. */
    static final int MAX_RANGE = 32;

    private ComposePorts() {}

    /** @param host the address on the host; empty for all */
    record Published(int port, String host, int hostPort, boolean udp) {
        boolean isInternal() {
            return INTERNAL.contains(port);
        }

        boolean isHttp() {
            return !udp && (HTTP.contains(port) || hostPort == 80 || port == 81 || port == 3001 || port / 10 == 808);
        }

        /** Whether the host's address is one of loopback, a LAN or a VPN. */
        boolean isPrivate() {
            return host.matches(
                    "(?i)(127\\.|\\[?::1\\b|localhost|10\\.|192\\.168\\.|172\\.(1[6-9]|2\\d|3[01])\\.|100\\.(6[4-9]|[7-9]\\d|1[01]\\d|12[0-7])\\.|169\\.254\\.|\\[?f[cde]\\w\\w:).*");
        }

        /** Lower is better. */
        int rank() {
            return hostPort == 80 ? 0 : HTTP.contains(port) ? 1 : 2;
        }
    }

    /** Empty for a range above {@link #MAX_RANGE}, and for a port with an unset variable. */
    static List<Published> parse(String path, @Nullable Object entry) {
        if (entry instanceof Withheld
                || (entry instanceof Map<?, ?> parts && parts.values().stream().anyMatch(Withheld.class::isInstance))) {
            return List.of();
        }
        Matcher form = SHORT_FORM.matcher(
                entry instanceof Map<?, ?> map
                        ? Objects.toString(map.get("host_ip"), "") + ":" + Objects.toString(map.get("published"), "")
                                + ":" + map.get("target") + "/" + Objects.toString(map.get("protocol"), "tcp")
                        : String.valueOf(entry));
        if (!form.matches() || Values.port(form.group("first")).isEmpty()) {
            throw SourceFile.invalid(path + ": " + entry + " must have the form [[ADDRESS:]PORT:]PORT[/tcp|/udp]");
        }
        int first = Integer.parseInt(form.group("first"));
        int count = form.group("last") == null ? 1 : Integer.parseInt(form.group("last")) - first + 1;
        int host = Values.port(Objects.toString(form.group("host"), "")).orElse(first);
        return IntStream.range(0, count > MAX_RANGE ? 0 : count)
                .mapToObj(offset -> new Published(
                        first + offset,
                        Objects.toString(form.group("address"), ""),
                        host + offset,
                        "udp".equalsIgnoreCase(form.group("protocol"))))
                .toList();
    }

    /** @param key {@code ports} or {@code expose} */
    static List<Published> all(Section service, String key) {
        return service.items(key).stream()
                .flatMap(entry -> parse(service.path(key), entry).stream())
                .toList();
    }

    /** Traefik finds its routes through Docker, so it cannot work here. */
    static boolean isTraefik(Section service) {
        return String.valueOf(service.peek("image")).matches("(.*/)?traefik([:@].*)?")
                && String.valueOf(service.peek("volumes")).contains("docker.sock");
    }

    /** Web apps open their ports for SSH and RTMP only once these are enabled, so they do not show readiness. */
    static boolean isOptional(int port) {
        return port == 22 || port == 2222 || port == 1935;
    }

    static boolean isProxy(Section service) {
        return String.valueOf(service.peek("image"))
                .matches("(.*/)?(nginx|nginx-unprivileged|caddy|haproxy|httpd)([:@].*)?");
    }

    static boolean isBacking(Section service) {
        return service.peek("build") == null
                && BACKING.matcher(String.valueOf(service.peek("image"))).matches();
    }

    /** Returns the published port of the service that most likely serves HTTP, on any address. */
    static Optional<Published> web(Section service) {
        List<Published> ports = isBacking(service) ? List.of() : all(service, "ports");
        List<Published> candidates = ports.stream()
                .filter(published -> !NOT_HTTP.contains(published.port()) && published.hostPort() != 443)
                .filter(published -> !OWN_PROTOCOL.contains(published.port()))
                .toList();
        // Beside other ports of unknown kind, an unknown port is as likely to speak a protocol of its own.
        boolean single = candidates.stream()
                        .filter(each -> !each.udp())
                        .map(Published::port)
                        .distinct()
                        .count()
                == 1;
        return candidates.stream()
                .filter(published -> published.isHttp()
                        || ((single || (published.port() >= 8000 && published.port() < 10_000))
                                && ports.stream().noneMatch(other -> other.udp() && other.port() == published.port())))
                .min(Comparator.comparing(Published::isPrivate).thenComparingInt(Published::rank));
    }

    static Optional<Integer> likelyHttp(Collection<Integer> ports) {
        return HTTP.stream()
                .filter(ports::contains)
                .findFirst()
                .or(() ->
                        ports.stream().filter(port -> !NOT_HTTP.contains(port)).findFirst());
    }
}
