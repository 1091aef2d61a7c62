package dev.vt.bench.edge;

import dev.vt.api.edge.EdgeTable;
import dev.vt.api.edge.EdgeTableChange;
import dev.vt.edge.observe.AccessLog;
import dev.vt.edge.observe.EdgeMetrics;
import dev.vt.edge.plane.EdgeIdentity;
import dev.vt.edge.plane.TableApplier;
import dev.vt.edge.relay.ConnectionObserver;
import dev.vt.edge.relay.Relay;
import dev.vt.edge.relay.RelaySettings;
import dev.vt.edge.table.TableStore;
import dev.vt.kernel.Json;
import dev.vt.os.ThisProcess;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The components of {@code vt edge run} without servers: event loops, metrics, table validation, storage and
 * activation, and optionally the access log. Arguments: listen address, port, backend address, data directory,
 * {@code log} or {@code none}. Each line on standard input activates a table with N additional routes and is answered
 * with {@code ok}: {@code table N} sends a full table, and {@code change N} a delta of one route.
 */
final class EdgeBenchProxy {
    private EdgeBenchProxy() {}

    public static void main(String[] args) throws Exception {
        InetAddress address = InetAddress.ofLiteral(args[0]);
        int port = Integer.parseInt(args[1]);
        String backend = args[2];
        Path data = Path.of(args[3]);
        EdgeMetrics metrics = new EdgeMetrics();
        ConnectionObserver observer = args[4].equals("log")
                ? new AccessLog(data.resolve("access.log"), "edge_bench", false, metrics)
                : metrics;
        Relay relay = new Relay(RelaySettings.standard(address).withoutClientLimits(), observer);
        TableApplier applier = new TableApplier(
                new EdgeIdentity("edge_bench", "cls_bench"),
                relay,
                new TableStore(data.resolve("tables")),
                metrics::tableApplied);
        Map<String, byte[]> made = new HashMap<>();
        long revision = 1;
        int there = 0;
        applier.apply(table(revision, there, port, backend, made));
        System.out.println("ready");
        ThisProcess.lowerThreadPriority(10);
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            String[] words = line.split(" ");
            int more = Integer.parseInt(words[1]);
            revision++;
            TableApplier.Outcome outcome = words[0].equals("change") && more == there
                    ? applier.applyChange(change(revision, port, backend))
                    : applier.apply(table(revision, more, port, backend, made));
            there = more;
            System.out.println(outcome.rejection().orElse("ok"));
        }
        relay.close();
    }

    /**
     * @param made a cache of encoded tables without their revisions, so that building tables is not measured as
     *     applying them
     */
    private static InputStream table(long revision, int more, int port, String backend, Map<String, byte[]> made) {
        byte[] rest = made.computeIfAbsent(more + "/" + revision % 2, key -> {
            List<EdgeTable.Route> routes = new ArrayList<>();
            EdgeBench.PORTS.forEach((host, to) -> routes.add(route(host, port, backend, to)));
            for (int i = 0; i < more; i++) {
                routes.add(other(i, revision, port, backend));
            }
            routes.sort(Comparator.comparing(EdgeTable.Route::routeId));
            return Json.bytes(Map.of("cluster_id", "cls_bench", "routes", routes));
        });
        byte[] first = "{\"revision\":%d,".formatted(revision).getBytes(StandardCharsets.US_ASCII);
        return new SequenceInputStream(
                new ByteArrayInputStream(first), new ByteArrayInputStream(rest, 1, rest.length - 1));
    }

    /** Returns a delta that changes the backend of one route, as a deploy does. */
    private static InputStream change(long revision, int port, String backend) {
        EdgeTable before = new EdgeTable("cls_bench", revision - 1, List.of());
        EdgeTable after = new EdgeTable("cls_bench", revision, List.of(other(0, revision, port, backend)));
        return new ByteArrayInputStream(Json.bytes(EdgeTableChange.between(before, after)));
    }

    /** @param revision the first route's backend alternates with each revision */
    private static EdgeTable.Route other(int number, long revision, int port, String backend) {
        int to = number == 0 && revision % 2 == 1 ? EdgeBenchBackend.ECHO_PORT : EdgeBenchBackend.SHORT_PORT;
        return route("host-" + number + ".example", port, backend, to);
    }

    private static EdgeTable.Route route(String host, int port, String backend, int to) {
        return new EdgeTable.Route(
                "rt_" + host,
                "org_bench",
                "env_bench",
                "tls_passthrough",
                host,
                port,
                "off",
                List.of(),
                false,
                "round_robin",
                null,
                null,
                List.of(new EdgeTable.Backend("inst_" + host, backend, to)));
    }

    /** Builds the arguments of {@link #main}. */
    static List<String> arguments(String address, int port, String backend, Path data, boolean log) {
        return List.of(address, String.valueOf(port), backend, data.toString(), log ? "log" : "none");
    }
}
