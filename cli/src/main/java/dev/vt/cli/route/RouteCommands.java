package dev.vt.cli.route;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.rollout.WaitOptions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt routes create} and {@code update}: expose a process at a hostname or port. */
final class RouteCommands {
    private RouteCommands() {}

    private static Object port(String nameOrNumber) {
        return nameOrNumber.matches("[0-9]{1,5}") ? Integer.valueOf(nameOrNumber) : nameOrNumber;
    }

    /** Returns the members of a request that set the given parts of the target. */
    private static Map<String, Object> target(
            Session session, @Nullable String process, @Nullable String vm, @Nullable String port) {
        Map<String, Object> target = new LinkedHashMap<>();
        if (process != null) {
            target.put("process_type", process);
        }
        if (port != null) {
            target.put("port", port(port));
        }
        Map<String, Object> members = new LinkedHashMap<>();
        if (!target.isEmpty()) {
            members.put("target", target);
        }
        if (vm != null) {
            members.put(
                    "target_vm_id",
                    Target.lookUp(session.api(), "vm", vm, "/v1/vms").str("id"));
        }
        return members;
    }

    private static List<Receipt.Next> next(Session session) {
        return List.of(new Receipt.Next(
                "endpoints",
                "vt routes endpoints list --env " + session.target().env().str("name")));
    }

    @Command(name = "create", description = "Route a hostname or port to a process or VM")
    @SuppressWarnings("NullAway.Init")
    static final class Create extends VtCommand {
        @Option(
                names = "--hostname",
                paramLabel = "NAME",
                description =
                        "Hostname, for example shop.example.com or, for http, *.example.com; required for http and tls_passthrough")
        private @Nullable String hostname;

        @Option(
                names = "--path-prefix",
                paramLabel = "PATH",
                description = "Serve only this path and its subpaths, for example /api (http only)")
        private @Nullable String pathPrefix;

        @Option(
                names = "--port",
                paramLabel = "N",
                description = "Port on which the edge listens (default: 443)",
                defaultValue = "443")
        private int port;

        @Option(names = "--process", paramLabel = "TYPE", description = "Process type that receives the traffic")
        private @Nullable String process;

        @Option(
                names = "--vm",
                paramLabel = "VM",
                description = "Standalone VM that receives the traffic instead of a process (operators only)")
        private @Nullable String vm;

        @Option(
                names = "--target-port",
                paramLabel = "PORT",
                required = true,
                description = "Name or number of the process's port, or number of the VM's port")
        private String targetPort;

        @Option(
                names = "--kind",
                paramLabel = "KIND",
                description =
                        "Route kind: http (HTTPS with a managed certificate), tls_passthrough (by hostname), or tcp_raw or udp (by port) (default: tls_passthrough)",
                defaultValue = "tls_passthrough")
        private String kind;

        @Option(
                names = "--proxy-protocol",
                paramLabel = "VERSION",
                description = "Send the client address with the PROXY protocol: off or v2 (default: off)",
                defaultValue = "off")
        private String proxyProtocol;

        @Option(names = "--backend-expects-proxy", description = "Confirm that the process reads the PROXY header")
        private boolean expectsProxy;

        @Option(
                names = "--ipv4",
                paramLabel = "MODE",
                description = "Serve on the environment's IPv4 address: off, also or required (default: off)",
                defaultValue = "off")
        private String ipv4;

        @Option(
                names = "--max-connections",
                paramLabel = "N",
                description = "Maximum open connections per edge; 0 uses the configured limit")
        private @Nullable Integer maxConnections;

        @Option(names = "--terminate-on-delete", description = "Close open connections when the route is deleted")
        private boolean terminateOnDelete;

        @Mixin
        private HttpOptionFlags options;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("kind", kind);
            if (hostname != null) {
                body.put("hostname", hostname);
            }
            body.put("listen_port", port);
            if (pathPrefix != null) {
                body.put("path_prefix", pathPrefix);
            }
            if (process == null && vm == null) {
                throw usage("specify the target: --process TYPE or --vm VM");
            }
            body.putAll(target(session, process, vm, targetPort));
            body.put("proxy_protocol", proxyProtocol);
            body.put("backend_expects_proxy_protocol", expectsProxy);
            body.put("ipv4", ipv4);
            if (maxConnections != null) {
                body.put("max_connections", maxConnections);
            }
            if (terminateOnDelete) {
                body.put("terminate_on_delete", true);
            }
            options.addTo(body);

            Doc response = session.change(
                    "POST",
                    RouteCli.ROUTE.collection().apply(session.target()),
                    body,
                    "creating a route in " + session.target().label());
            String where = response.at("resource.url").text().orElse((hostname == null ? "" : hostname) + ":" + port);
            options.password.print(session);
            return RouteWait.finish(
                    session,
                    wait,
                    new Receipt(
                            "created route " + where + " -> " + (vm == null ? process : "VM " + vm) + ":" + targetPort,
                            session.target().label(),
                            options.password.addTo(response),
                            session.idempotencyKey(),
                            next(session)));
        }
    }

    @Command(name = "update", description = "Change a route's target or options")
    @SuppressWarnings("NullAway.Init")
    static final class Update extends VtCommand {
        @Parameters(paramLabel = "ROUTE", description = "Route ID, HOSTNAME, HOSTNAME:PORT or HOSTNAME/PREFIX")
        private String id;

        @Option(names = "--process", paramLabel = "TYPE", description = "Process type that receives the traffic")
        private @Nullable String process;

        @Option(
                names = "--vm",
                paramLabel = "VM",
                description = "Standalone VM that receives the traffic instead of a process (operators only)")
        private @Nullable String vm;

        @Option(
                names = "--target-port",
                paramLabel = "PORT",
                description = "Name or number of the process's port, or number of the VM's port")
        private @Nullable String targetPort;

        @Option(
                names = "--proxy-protocol",
                paramLabel = "VERSION",
                description = "Send the client address with the PROXY protocol: off or v2")
        private @Nullable String proxyProtocol;

        @Option(names = "--backend-expects-proxy", description = "Confirm that the process reads the PROXY header")
        private boolean expectsProxy;

        @Option(
                names = "--ipv4",
                paramLabel = "MODE",
                description = "Serve on the environment's IPv4 address: off, also or required")
        private @Nullable String ipv4;

        @Option(
                names = "--max-connections",
                paramLabel = "N",
                description = "Maximum open connections per edge; 0 uses the configured limit")
        private @Nullable Integer maxConnections;

        @Option(
                names = "--terminate-on-delete",
                paramLabel = "BOOL",
                arity = "1",
                description = "Close open connections when the route is deleted: true or false")
        private @Nullable Boolean terminateOnDelete;

        @Mixin
        private HttpOptionFlags options;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = target(session, process, vm, targetPort);
            put(body, "proxy_protocol", proxyProtocol);
            put(body, "ipv4", ipv4);
            if (expectsProxy) {
                body.put("backend_expects_proxy_protocol", true);
            }
            if (maxConnections != null) {
                body.put("max_connections", maxConnections);
            }
            if (terminateOnDelete != null) {
                body.put("terminate_on_delete", terminateOnDelete);
            }
            options.addTo(body);
            if (body.isEmpty()) {
                throw usage("nothing to change: specify a flag such as --process or --target-port");
            }
            Doc route = DescribeCommand.find(session, RouteCli.ROUTE, id);
            Doc response = session.change(
                    "PATCH", session.target().orgPath() + "/routes/" + route.str("id"), body, "changing route " + id);
            new Receipt(
                            "updated route " + id,
                            session.target().label(),
                            options.password.addTo(response),
                            session.idempotencyKey(),
                            List.of(new Receipt.Next("describe", "vt routes describe " + route.str("id"))))
                    .print(session);
            options.password.print(session);
            return 0;
        }

        private static void put(Map<String, Object> into, String name, @Nullable String value) {
            if (value != null) {
                into.put(name, value);
            }
        }
    }
}
