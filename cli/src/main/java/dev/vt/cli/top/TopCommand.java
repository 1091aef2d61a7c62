package dev.vt.cli.top;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Table;
import dev.vt.kernel.DurationText;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vt top}: prints current usage and a sparkline of CPU history. */
@Command(name = "top", description = "Show CPU, memory and requests of instances, VMs or nodes")
final class TopCommand extends VtCommand {
    private static final List<String> WINDOWS = List.of("15m", "1h", "6h");
    private static final Duration REFRESH = Duration.ofSeconds(5);
    private static final String CLEAR_SCREEN = "\u001b[H\u001b[2J";

    @Option(names = "--nodes", description = "Show all nodes instead of the environment's instances (operators only)")
    private boolean nodes;

    @Option(
            names = "--vms",
            description = "Show all standalone VMs instead of the environment's instances (operators only)")
    private boolean vms;

    @Option(
            names = "--window",
            paramLabel = "PERIOD",
            description = "Length of the history: 15m, 1h or 6h (default: 15m)")
    private String window = "15m";

    @Option(names = "--watch", description = "Refresh every five seconds until Ctrl-C")
    private boolean watch;

    @Override
    protected int run(Session session) {
        if (nodes && vms) {
            throw usage("specify --nodes or --vms, not both");
        }
        window = WINDOWS.stream()
                .filter(known -> DurationText.parse(known).equals(DurationText.parse(window)))
                .findFirst()
                .orElseThrow(() -> usage("--window must be 15m, 1h or 6h"));
        if (session.globals().isJson()) {
            session.print("vt.usage_series/v1", "items", fetch(session));
            return 0;
        }
        print(session, fetch(session));
        while (watch && !session.out().checkError() && session.pause(REFRESH)) {
            List<Doc> series = fetch(session);
            session.out().print(session.shell().terminals().out() && !session.globals().noColor ? CLEAR_SCREEN : "\n");
            print(session, series);
        }
        return 0;
    }

    private List<Doc> fetch(Session session) {
        String collection = nodes ? "nodes" : "vms";
        List<String> resources = nodes || vms
                ? session.api().list("/v1/" + collection, "listing " + collection).stream()
                        .map(each -> "/v1/" + collection + "/" + each.str("id"))
                        .toList()
                : List.of(session.target().envPath());
        return resources.stream()
                .map(path -> session.api().get(ApiClient.path(path + "/metrics", "window", window), "reading usage"))
                .flatMap(history -> history.list("series").stream())
                .toList();
    }

    private void print(Session session, List<Doc> series) {
        // The history includes stopped instances. A silent node is listed, because its silence is worth seeing.
        List<UsageRow> rows = series.stream()
                .map(UsageRow::new)
                .filter(row -> nodes || row.isCurrent())
                .toList();
        if (session.globals().isIds()) {
            rows.forEach(row -> session.out().println(row.series().str("id")));
        } else if (rows.isEmpty()) {
            session.err()
                    .println(nodes ? "no nodes" : "no " + (vms ? "VM" : "instance") + " has reported usage recently");
        } else {
            Table table = new Table("NAME", "CPU", "MEMORY", "REQ/S", "CPU " + window, "ID");
            rows.forEach(row -> table.row(row.cells()));
            table.print(session.out(), session.width());
        }
    }
}
