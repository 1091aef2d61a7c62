package dev.vt.cli.launch.convert;

import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.launch.convert.ComposePorts.Published;
import dev.vt.cli.launch.convert.RouteDraft.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives a route to each port that a Compose file publishes, and to the private ones that the user selects. */
final class ComposeRoutes {
    private static final Pattern CHOICE = Pattern.compile("([\\w.-]+:\\d+)(?:=([\\w.-]*)(/.*)?)?");
    private static final Set<Integer> DENIED = Set.of(23, 25, 80, 135, 136, 137, 138, 139, 443, 445);
    private static final Set<Integer> CLUSTER_UDP = Set.of(7403, 7404, 7412, 7413, 7414, 51820);
    private static final Set<Integer> SMTP = Set.of(25, 465, 587);
    private static final Pattern RESOLVER = Pattern.compile("pihole|adguard|unbound|technitium|recursor|bind9");

    private final Section services;
    private final SequencedMap<String, ProcessDraft> processes;
    private final SourceFile.Options options;
    private final Conversion out;
    private final List<Port> ports = new ArrayList<>();

    private record Port(String name, Section service, ProcessDraft process, Published published) {
        String id() {
            return name + ":" + published.port();
        }

        boolean isWeb() {
            return published.isHttp() || ComposePorts.web(service).equals(Optional.of(published));
        }

        RouteDraft route(Kind kind, int listenPort) {
            return new RouteDraft(kind, process, published.port(), listenPort, "", "");
        }
    }

    /** @param processes by service, the main one first */
    ComposeRoutes(
            Section services,
            SequencedMap<String, ProcessDraft> processes,
            SourceFile.Options options,
            Conversion out) {
        this.services = services;
        this.processes = processes;
        this.options = options;
        this.out = out;
        processes.forEach((name, process) -> ComposePorts.all(services.table(name), "ports")
                .forEach(published -> ports.add(new Port(name, services.table(name), process, published))));
    }

    void convert() {
        if (options.port() instanceof Integer port) {
            out.serveHttp(
                    processes.values().stream()
                            .filter(process -> process.ports.contains(port))
                            .findFirst()
                            .orElse(processes.firstEntry().getValue()),
                    port);
        }
        options.publish().forEach(this::choose);
        TraefikLabels labels = new TraefikLabels(out);
        processes.forEach((name, process) -> labels.routes(services.table(name), process)
                .forEach(route -> add(services.table(name).path("labels"), route)));
        List<Port> open = ports.stream().filter(this::isOpen).toList();
        if (out.routes.stream()
                .noneMatch(route -> route.usesAppHostname() && route.prefix().isEmpty())) {
            mainRoute(open);
        }
        open.stream().filter(port -> !isRouted(port)).forEach(this::furtherRoute);
        ports.stream().filter(port -> !isOpen(port) && !isRouted(port)).forEach(this::offer);
        if (out.routes.isEmpty()) {
            out.skip(
                    "services",
                    "the app has no route, because no port is published on a public address; choose one with --publish or --port");
        } else if (options.port() == null && !out.lostRestrictions.isEmpty()) {
            out.routes.clear();
            out.lose(
                    "routes",
                    "the app has no route, because these settings may restrict access and were not carried over: "
                            + String.join(", ", out.lostRestrictions)
                            + "; correct them, or launch with --port to publish the app without them");
        }
        processes.forEach((name, process) -> reportHiddenClients(services.table(name), process));
    }

    /** Mail servers and resolvers commonly serve every client that has a private address. */
    private void reportHiddenClients(Section service, ProcessDraft process) {
        List<Integer> relayed = out.routes.stream()
                .filter(route -> route.process().equals(process) && route.kind() != Kind.HTTP)
                .map(RouteDraft::port)
                .toList();
        String id = service.path("ports") + ":client-address";
        String cause = "TCP, TLS and UDP routes replace the client's address with a private one, so ";
        if (relayed.stream().anyMatch(SMTP::contains)
                || (relayed.contains(53)
                        && RESOLVER.matcher(String.valueOf(service.peek("image")))
                                .find())) {
            out.lose(id, cause + "a service that trusts local clients relays mail or resolves names for everyone");
        } else if (!relayed.isEmpty()) {
            out.skip(id, cause + "address rules, bans and NAT traversal do not work");
        }
    }

    private void choose(String choice) {
        Matcher form = CHOICE.matcher(choice);
        Port port = ports.stream()
                .filter(each -> form.matches() && each.id().equals(form.group(1)))
                .findFirst()
                .orElseThrow(() -> new CliException(CliError.usage(
                        "invalid_argument",
                        "cannot publish '" + choice + "': the Compose file has no such entry in ports",
                        "use SERVICE:PORT, with the port inside the container")));
        if (form.group(2) != null) {
            String prefix = Objects.toString(form.group(3), "");
            add(
                    port.service.path("ports"),
                    new RouteDraft(Kind.HTTP, port.process, port.published.port(), 443, form.group(2), prefix));
        }
    }

    private boolean isOpen(Port port) {
        return options.publish().contains(port.id())
                || !(port.published.isPrivate() || port.published.isInternal() || ComposePorts.isBacking(port.service));
    }

    private boolean isRouted(Port port) {
        return out.routes.stream()
                .anyMatch(route -> route.process().equals(port.process)
                        && route.port() == port.published.port()
                        && (route.kind() == Kind.UDP) == port.published.udp());
    }

    private void mainRoute(List<Port> open) {
        Optional<Port> tls = onHostPort(open, 443);
        if (tls.isPresent()) {
            String path = tls.get().service.path("ports");
            add(path, tls.get().route(Kind.TLS_PASSTHROUGH, 443));
            onHostPort(open, 80).ifPresent(plain -> add(path, plain.route(Kind.HTTP, 80)));
            out.skip(
                    path,
                    "TLS is passed through for the app's hostname only, so it must be the name that the service is configured for; set it with --hostname");
            return;
        }
        open.stream()
                .filter(Port::isWeb)
                .min(Comparator.comparingInt(port -> port.published.rank()))
                .ifPresent(port -> out.routes.addFirst(port.route(Kind.HTTP, 443)));
        // A file without a published HTTP port was written for a proxy.
        Map.Entry<String, ProcessDraft> main = processes.firstEntry();
        if (ports.stream().noneMatch(port -> port.isWeb() && !ComposePorts.isBacking(port.service))
                && !ComposePorts.isBacking(services.table(main.getKey()))
                && (services.table(main.getKey()).peek("expose") != null
                        || ports.stream().noneMatch(port -> port.name.equals(main.getKey())))) {
            ComposePorts.likelyHttp(main.getValue().ports)
                    .filter(exposed ->
                            ports.stream().noneMatch(port -> port.id().equals(main.getKey() + ":" + exposed)))
                    .ifPresent(port -> out.serveHttp(main.getValue(), port));
        }
    }

    private static Optional<Port> onHostPort(List<Port> open, int number) {
        return open.stream()
                .filter(port -> port.published.hostPort() == number && !port.published.udp())
                .findFirst();
    }

    private void furtherRoute(Port port) {
        int listen = port.published.hostPort();
        boolean udp = port.published.udp();
        String id = port.service.path("ports") + ":" + listen + (udp ? "/udp" : "");
        if (udp && listen == 443) {
            out.harmless(id, "HTTP/3 is not routed; clients use TCP instead");
        } else if (DENIED.contains(listen) || (udp && CLUSTER_UDP.contains(listen))) {
            out.lose(id, "it has no route, because the cluster reserves this port; publish another one");
        } else if (ports.stream()
                .anyMatch(other ->
                        other.published.hostPort() == listen && other.published.udp() == udp && isRouted(other))) {
            out.lose(id, "it has no route, because another service publishes the same port");
        } else {
            boolean http = port.published.isPrivate() ? port.isWeb() : port.published.isHttp();
            add(id, port.route(udp ? Kind.UDP : http ? Kind.HTTP : Kind.TCP_RAW, listen));
            if (listen < 1024) {
                out.skip(id, "an operator must add this port to edge.shared_ports" + (udp ? "" : " for IPv4 clients"));
            }
        }
    }

    private void add(String id, RouteDraft route) {
        if (out.routes.stream().noneMatch(route::conflictsWith)) {
            out.routes.add(route);
        } else if (!out.routes.contains(route)) {
            out.lose(id, "port " + route.port() + " has no route, because another service has the same address");
        }
    }

    private void offer(Port port) {
        String text = "only the app's processes reach port " + port.published.port()
                + "; for a public route, use --publish " + port.id();
        boolean web = port.isWeb() && !ComposePorts.isBacking(port.service);
        if (web && !out.offers.contains(port.id())) {
            out.offers.add(port.id());
        }
        if (web || !port.published.isPrivate()) {
            out.skip(port.service.path("ports"), text);
        } else {
            out.harmless(port.service.path("ports"), text);
        }
    }
}
