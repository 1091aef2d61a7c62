package dev.vt.cli.http;

import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The servers of a control plane, and which one is in use. Any server can handle any request. The order is: each DNS
 * address of each configured URL, then the servers that the control plane has reported. Thread-safe.
 */
public final class Servers {
    /**
     * One way to reach a server.
     *
     * @param address where to connect; null to resolve the URL's host then
     */
    record Target(String url, @Nullable InetAddress address) {}

    private final List<String> addresses;
    private final List<String> reported;
    private final Consumer<String> onReport;
    private List<Target> targets = List.of();
    private int configured;
    private int current;

    private Servers(List<String> addresses, List<String> reported, Consumer<String> onReport) {
        this.addresses = addresses;
        this.reported = reported;
        this.onReport = onReport;
    }

    /** @param text comma-separated URLs, for example {@code https://a.example.com,https://b.example.com} */
    public static Servers of(String text) {
        List<String> addresses = split(text);
        return new Servers(addresses.isEmpty() ? List.of(text) : addresses, List.of(), _ -> {});
    }

    /**
     * Returns a copy that also fails over to the reported servers.
     *
     * @param known the comma-separated URLs of an earlier report
     * @param onReport receives each new report
     */
    public Servers discovering(String known, Consumer<String> onReport) {
        return new Servers(addresses, split(known), onReport);
    }

    private static List<String> split(String text) {
        return Arrays.stream(text.split(",", -1))
                .map(address -> address.strip().replaceAll("/+$", ""))
                .filter(address -> !address.isEmpty())
                .toList();
    }

    /** Returns the URL that identifies the control plane, for example in the credential store. */
    public String first() {
        return addresses.getFirst();
    }

    /** Returns the URL in use. */
    public synchronized String current() {
        return targets.isEmpty() ? first() : targets.get(current).url();
    }

    /** Returns the configured URLs. */
    public List<String> all() {
        return addresses;
    }

    synchronized int size() {
        return targets().size();
    }

    synchronized Target target() {
        return targets().get(current);
    }

    /** Whether the server in use is known only from a report. */
    synchronized boolean isDiscovered() {
        return current >= configured;
    }

    /** Switches to the next server. After the last, it starts again with new DNS lookups. */
    synchronized void advance() {
        if (++current >= targets.size()) {
            current = 0;
            targets = List.of();
        }
    }

    /** Takes the {@code Vt-Servers} header of a response. Without TLS it could be forged, to obtain the token. */
    void report(String urls) {
        if (httpsUrl(current()).isPresent()) {
            onReport.accept(urls);
        }
    }

    private List<Target> targets() {
        if (targets.isEmpty()) {
            Set<Target> all = new LinkedHashSet<>();
            for (String url : addresses) {
                List<Target> resolved = httpsUrl(url).map(uri -> at(url, uri)).orElse(List.of());
                all.addAll(resolved.isEmpty() ? List.of(new Target(url, null)) : resolved);
            }
            configured = all.size();
            all.addAll(discovered());
            targets = List.copyOf(all);
        }
        return targets;
    }

    /** Every server has the certificate of the API's name. Its own URL works only for a client that trusts the cluster's CA. */
    private List<Target> discovered() {
        List<URI> servers =
                reported.stream().flatMap(url -> httpsUrl(url).stream()).toList();
        Optional<URI> named = httpsUrl(first()).filter(uri -> !uri.getHost().matches("[0-9.]+|\\[.*"));
        List<Target> all = new ArrayList<>();
        named.ifPresent(name -> servers.stream()
                .filter(server -> server.getPort() == name.getPort())
                .forEach(server -> all.addAll(at(first(), server))));
        servers.forEach(server -> all.addAll(at(server.toString(), server)));
        return servers.size() > 1 ? all : List.of();
    }

    private static List<Target> at(String url, URI machine) {
        return PinnedAddresses.resolve(machine.getHost()).stream()
                .map(address -> new Target(url, address))
                .toList();
    }

    private static Optional<URI> httpsUrl(String url) {
        try {
            return Optional.of(URI.create(url)).filter(uri -> "https".equals(uri.getScheme()) && uri.getHost() != null);
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return String.join(", ", addresses);
    }
}
