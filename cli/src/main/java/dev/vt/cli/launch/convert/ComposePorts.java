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
import org.jspecify.annotations.Nullable;

/** Reads the ports of Compose services, and judges which one serves the app's visitors. */
final class ComposePorts {
    private static final List<Integer> HTTP = List.of(80, 8080, 3000, 8000, 5000, 4000, 8888);

    /** Databases, brokers, mail, SSH, TLS, FastCGI and debuggers. A port that is published for development must not become public. */
    private static final Set<Integer> NOT_HTTP = Set.of(
            21, 22, 25, 53, 110, 143, 389, 443, 465, 587, 636, 993, 995, 1025, 1433, 1883, 2222, 3306, 5005, 5432, 5672,
            6379, 8443, 9042, 9092, 9229, 11211, 26257, 27017);

    /** Images whose HTTP ports are for developers or other services. */
    private static final Pattern BACKING = Pattern.compile(
            "(?:.*/)?(?:postgres|postgis|pgvector|timescaledb|mysql|mariadb|mongo|redis|valkey|memcached|rabbitmq|kafka|zookeeper|clickhouse|logstash|elasticsearch|opensearch|meilisearch|minio|adminer|phpmyadmin|pgadmin|mailhog|mailpit|maildev)[^/]*");

    private static final Pattern SHORT_FORM = Pattern.compile("(?:(.*):)?([0-9]+)(?:/tcp)?");

    private ComposePorts() {}

    /** @param host the address and port on the host, as written */
    record Published(int port, String host) {
        /** Whether the host's address is one of loopback, a LAN or a VPN. */
        boolean isPrivate() {
            return host.matches(
                    "(?i)(127\\.|\\[?::1\\b|localhost|10\\.|192\\.168\\.|172\\.(1[6-9]|2\\d|3[01])\\.|100\\.(6[4-9]|[7-9]\\d|1[01]\\d|12[0-7])\\.|169\\.254\\.|\\[?f[cde]\\w\\w:).*");
        }

        /** Lower is better. */
        int rank() {
            return host.matches("(.*:)?80") ? 0 : HTTP.contains(port) ? 1 : 2;
        }
    }

    /** Empty for a range, for UDP, and for a port with an unset variable. */
    static Optional<Published> parse(@Nullable Object entry) {
        if (entry instanceof Map<?, ?> map) {
            String host = Objects.toString(map.get("host_ip"), "") + ":" + map.get("published");
            return Values.port(String.valueOf(map.get("target")))
                    .filter(_ -> !"udp".equals(map.get("protocol")))
                    .map(port -> new Published(port, host));
        }
        Matcher port = SHORT_FORM.matcher(String.valueOf(entry));
        return port.matches()
                ? Values.port(port.group(2)).map(number -> new Published(number, Objects.toString(port.group(1), "")))
                : Optional.empty();
    }

    /** Traefik finds its routes through Docker, so it cannot work here. */
    static boolean isTraefik(Section service) {
        return String.valueOf(service.peek("image")).matches("(.*/)?traefik([:@].*)?")
                && String.valueOf(service.peek("volumes")).contains("docker.sock");
    }

    /** Whether the labels ask Traefik to publish the service. */
    static boolean isBehindTraefik(Section service) {
        return String.valueOf(service.peek("labels")).contains("traefik.http.routers.");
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
        return service.peek("ports") instanceof List<?> ports && !isBacking(service)
                ? ports.stream()
                        .flatMap(entry -> parse(entry).stream())
                        .filter(published -> !NOT_HTTP.contains(published.port()))
                        .min(Comparator.comparing(Published::isPrivate).thenComparingInt(Published::rank))
                : Optional.empty();
    }

    static Optional<Integer> likelyHttp(Collection<Integer> ports) {
        return HTTP.stream()
                .filter(ports::contains)
                .findFirst()
                .or(() ->
                        ports.stream().filter(port -> !NOT_HTTP.contains(port)).findFirst());
    }
}
