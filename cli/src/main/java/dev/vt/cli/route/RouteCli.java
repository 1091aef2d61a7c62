package dev.vt.cli.route;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;
import dev.vt.cli.json.Doc;
import dev.vt.cli.resource.DeleteCommand;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import java.util.List;

/** Registers {@code vt routes}, {@code vt routes endpoints} and {@code vt routes reservations}. */
public final class RouteCli implements ResourceProvider {
    public static final ResourceType ROUTE = ResourceType.inEnv(
                    "route",
                    Column.of("ID", "id"),
                    Column.of("KIND", "kind"),
                    new Column("HOSTNAME", doc -> doc.str("hostname") + doc.str("path_prefix")),
                    Column.of("PORT", "listen_port"),
                    new Column("TARGET", RouteCli::target),
                    Column.of("MANAGED", "managed_by"))
            .namedBy(RouteCli::addresses);

    public static final ResourceType ENDPOINT = ResourceType.inEnv(
                    "endpoint",
                    Column.of("ROUTE", "route_id"),
                    Column.of("KIND", "kind"),
                    new Column("HOSTNAME", doc -> doc.str("hostname") + doc.str("path_prefix")),
                    Column.of("PORT", "listen_port"),
                    Column.joined("ADDRESSES", "addresses"),
                    Column.of("STATE", "state"),
                    Column.of("REASON", "reason_code"))
            .namedBy(RouteCli::addresses)
            .asListOnly();

    public static final ResourceType HOSTNAME_RESERVATION = ResourceType.inCluster(
                    "hostname-reservation",
                    "/v1/hostname-reservations",
                    Column.of("HOSTNAME", "hostname"),
                    Column.of("ORG", "org_id"),
                    Column.time("FREED", "freed_at"),
                    Column.time("UNTIL", "expires_at"))
            .namedBy(doc -> List.of(doc.str("hostname")));

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(ROUTE, ENDPOINT, HOSTNAME_RESERVATION);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.GET_STARTED)
                .add("open", OpenCommand::new)
                .example("Open a page of the staging environment", "vt open /admin --env staging");
        commands.in(HelpGroup.NETWORKING)
                .addParent("routes", "Route hostnames and ports to processes", RouteCli::addRoutesCommands)
                .alias("route");
        commands.extend(
                "routes",
                routes -> routes.addParent(
                        "endpoints",
                        "Show the public addresses of routes and their state",
                        RouteCli::addEndpointsCommands));
        commands.extend("vms", vms -> vms.add("routes", VmRoutesCommand::new));
        commands.movedTo("routes endpoints", "endpoints", "endpoint");
        commands.extend(
                "routes",
                routes -> routes.addParent(
                        "reservations",
                        "Manage unused hostnames that are reserved for their last org",
                        RouteCli::addHostnameReservationsCommands));
        commands.movedTo("routes reservations", "hostname-reservations", "hostname-reservation");
    }

    private static void addRoutesCommands(CommandSet routes) {
        routes.add("list", () -> new ListCommand(ROUTE));
        routes.add("describe", () -> new DescribeCommand(ROUTE));
        routes.add("create", RouteCommands.Create::new)
                .example(
                        "Serve a process over HTTPS",
                        "vt routes create --kind http --hostname shop.example.com --process web --target-port http")
                .example(
                        "Expose a TCP port",
                        "vt routes create --kind tcp_raw --port 5432 --process db --target-port 5432")
                .example(
                        "Expose the SSH port of a VM",
                        "vt routes create --kind tcp_raw --port 2222 --vm build --target-port 22");
        routes.add("update", RouteCommands.Update::new)
                .example("Send a hostname to another process type", "vt routes update shop.example.com --process api")
                .example(
                        "Show a maintenance page",
                        "vt routes update shop.example.com --maintenance 'Back at 14:00 UTC'");
        routes.add("delete", () -> new DeleteCommand(ROUTE));
    }

    private static void addEndpointsCommands(CommandSet endpoints) {
        endpoints
                .add("list", () -> new ListCommand(ENDPOINT))
                .example("Show where an environment is reachable", "vt routes endpoints list --env prod");
        endpoints.add("describe", () -> new DescribeCommand(ENDPOINT));
    }

    private static void addHostnameReservationsCommands(CommandSet hostnameReservations) {
        hostnameReservations.add("list", () -> new ListCommand(HOSTNAME_RESERVATION));
        hostnameReservations.add("describe", () -> new DescribeCommand(HOSTNAME_RESERVATION));
        hostnameReservations
                .add("delete", () -> new DeleteCommand(HOSTNAME_RESERVATION))
                .summary("Release a reserved hostname, so that any org can use it");
    }

    private static String target(Doc route) {
        String vmId = route.str("target.vm_id");
        return (vmId.isEmpty() ? route.str("target.process_type") : vmId) + ":" + route.str("target.port");
    }

    /** Returns a route's names: {@code HOST} and {@code HOST:PORT} with any path prefix, or {@code :PORT} and {@code *:PORT} with any {@code /udp}. */
    private static List<String> addresses(Doc route) {
        String port = ":" + route.str("listen_port") + (route.str("kind").equals("udp") ? "/udp" : "");
        String hostname = route.str("hostname");
        String path = route.str("path_prefix");
        return hostname.isEmpty() ? List.of(port, "*" + port) : List.of(hostname + path, hostname + port + path);
    }
}
