package dev.vt.cli.region;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.json.JsonWriter;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** {@code vt regions status}. */
@Command(name = "status", description = "Show the state of each region, the round trips and the displaced instances")
final class RegionStatusCommand extends VtCommand {
    private record Regions(List<Region> items, List<Displaced> displaced, List<String> unassigned) {}

    private record Region(
            String name,
            String state,
            boolean isDefault,
            int nodes,
            int nodesOnline,
            int edges,
            int edgesConnected,
            int servers,
            int voters,
            boolean hasLeader,
            int instances,
            int displaced,
            List<String> addresses,
            List<RoundTrip> roundTrips) {}

    private record RoundTrip(String region, long millis) {}

    private record Displaced(String env, String processType, String from, String to, int count, int ready) {}

    @Override
    protected int run(Session session) {
        Doc response = session.api().get("/v1/regions", "reading the regions");
        Regions regions = response.as(Regions.class);
        if (session.globals().isJson()) {
            Map<String, @Nullable Object> document = new LinkedHashMap<>();
            document.put("schema", "vt.regions/v1");
            document.putAll(response.members());
            session.out().print(JsonWriter.document(document));
        } else if (session.globals().isIds()) {
            regions.items().forEach(region -> session.out().println(Text.safe(region.name())));
        } else if (regions.items().isEmpty()) {
            session.out()
                    .println("This cluster has no regions. To put machines into one: vt regions assign REGION MACHINE");
        } else {
            print(session, regions);
        }
        return 0;
    }

    private static void print(Session session, Regions regions) {
        Table table =
                new Table("REGION", "STATE", "NODES", "EDGES", "SERVERS", "INSTANCES", "DISPLACED", "ROUND TRIPS");
        Table addresses = new Table("REGION", "EDGE ADDRESS FOR DNS");
        for (Region region : regions.items()) {
            table.row(
                    region.name() + (region.isDefault() ? " (default)" : ""),
                    region.state(),
                    region.nodesOnline() + "/" + region.nodes(),
                    region.edgesConnected() + "/" + region.edges(),
                    region.servers() + (region.hasLeader() ? " (leader)" : ""),
                    String.valueOf(region.instances()),
                    String.valueOf(region.displaced()),
                    region.roundTrips().stream()
                            .map(trip -> trip.region() + " " + trip.millis() + " ms")
                            .collect(Collectors.joining(", ")));
            region.addresses()
                    .forEach(address ->
                            addresses.row(region.name(), (address.contains(":") ? "AAAA " : "A    ") + address));
        }
        table.print(session.out(), 0);
        if (!regions.displaced().isEmpty()) {
            Table displaced = new Table("ENV", "PROCESS", "FROM", "TO", "READY");
            regions.displaced()
                    .forEach(each -> displaced.row(
                            each.env(), each.processType(), each.from(), each.to(), each.ready() + "/" + each.count()));
            session.out().println();
            displaced.print(session);
        }
        if (regions.items().stream().anyMatch(region -> !region.addresses().isEmpty())) {
            session.out().println();
            addresses.print(session);
        }
        if (!regions.unassigned().isEmpty()) {
            session.out().println();
            session.out()
                    .println(Text.safe("Some machines have no region: vt regions assign REGION "
                            + String.join(" ", regions.unassigned())));
        }
    }
}
