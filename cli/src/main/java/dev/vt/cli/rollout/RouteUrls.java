package dev.vt.cli.rollout;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import java.util.List;
import java.util.stream.Stream;

/** Lists the URLs of an environment's HTTP routes, each with the reason it is not being served yet, if any. */
public final class RouteUrls {
    record Endpoint(String kind, String url, String hostname, int listenPort, String reasonCode, String detail) {
        String label() {
            return url.isEmpty() ? hostname + ":" + listenPort + (kind.equals("udp") ? "/udp" : "") : url;
        }
    }

    private RouteUrls() {}

    static List<Receipt.Url> read(Session session) {
        return read(session, session.target().envPath());
    }

    /** Empty if the endpoints cannot be read: a token may be allowed to deploy and not to read routes. */
    public static List<Receipt.Url> read(Session session, String envPath) {
        try {
            return of(session.api().list(envPath + "/endpoints", "reading endpoints"));
        } catch (CliException unreadable) {
            return List.of();
        }
    }

    public static List<Receipt.Url> of(List<Doc> endpoints) {
        return endpoints.stream()
                .flatMap(endpoint -> url(endpoint.as(Endpoint.class)))
                .toList();
    }

    /** A route without a URL is listed only if IPv4 clients cannot reach it. */
    private static Stream<Receipt.Url> url(Endpoint endpoint) {
        if (!endpoint.url().isEmpty()) {
            return Stream.of(new Receipt.Url(endpoint.url(), note(endpoint)));
        }
        return endpoint.reasonCode().equals("ipv4_not_enabled")
                ? Stream.of(new Receipt.Url(endpoint.label(), endpoint.detail()))
                : Stream.empty();
    }

    /** Returns the endpoint's URL, or else its port. */
    public static String label(Doc endpoint) {
        return endpoint.as(Endpoint.class).label();
    }

    /** Returns why the endpoint is not being served; empty if it is. */
    public static String note(Doc endpoint) {
        return note(endpoint.as(Endpoint.class));
    }

    private static String note(Endpoint endpoint) {
        return switch (endpoint.reasonCode()) {
            case "" -> "";
            case "certificate_pending" -> "certificate not issued yet: " + endpoint.detail();
            case "certificate_failed" -> "no valid certificate: " + endpoint.detail();
            case "ipv4_not_enabled" -> "IPv6 only";
            case "maintenance" -> "shows the maintenance page";
            case "no_ready_backend" -> "no instance is ready";
            default -> "not serving yet: " + endpoint.reasonCode();
        };
    }
}
