package dev.vt.edge.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.edge.relay.ConnectionRecord;
import dev.vt.edge.relay.EndReason;
import dev.vt.edge.relay.HelloKind;
import dev.vt.edge.relay.Relay;
import dev.vt.edge.relay.RelaySettings;
import dev.vt.edge.table.TableCompiler;
import dev.vt.edge.table.Tables;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class EdgeMetricsTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("::1");
    private static final Pattern LABEL = Pattern.compile("[{,](\\w+)=\"");

    @Test
    void everyFamilyIsThereAndNoLabelNamesAClientOrAHost() throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, LOOPBACK)) {
            port = free.getLocalPort();
        }
        EdgeMetrics metrics = new EdgeMetrics();
        try (Relay relay = new Relay(RelaySettings.standard(LOOPBACK), metrics)) {
            relay.apply(new TableCompiler(Tables.EDGE, Tables.CLUSTER)
                    .compile(Tables.revision(7)
                            .tls("rt_a", "shop.example", port, 9)
                            .build()));
            metrics.accepted(port);
            metrics.sniffed(HelloKind.NAME);
            metrics.connected(1_500_000);
            metrics.connectFailed(true);
            metrics.tableApplied(false, 1000);
            metrics.ended(new ConnectionRecord(
                    1,
                    2,
                    port,
                    "rt_a",
                    "shop.example",
                    new InetSocketAddress(InetAddress.ofLiteral("2001:db8::7"), 4000),
                    "inst_1",
                    0,
                    1000,
                    1000,
                    5000,
                    10,
                    20,
                    7,
                    EndReason.CLIENT_FIN));

            String text = metrics.render(relay);

            assertThat(text)
                    .contains(
                            "vt_edge_connections_total{listener=\"" + port + "\",result=\"client_fin\"} 1\n",
                            "vt_edge_open_connections{listener=\"" + port + "\"} 0\n",
                            "vt_edge_bytes_total{kind=\"received\"} 10\n",
                            "vt_edge_bytes_total{kind=\"sent\"} 20\n",
                            "vt_edge_sni_total{result=\"name\"} 1\n",
                            "vt_edge_connect_seconds_bucket{le=\"0.001\"} 0\n",
                            "vt_edge_connect_seconds_bucket{le=\"0.0025\"} 1\n",
                            "vt_edge_connect_failures_total{reason=\"timeout\"} 1\n",
                            "vt_edge_backends{state=\"usable\"} 1\n",
                            "vt_edge_table_revision 7\n",
                            "vt_edge_table_age_seconds ",
                            "vt_edge_apply_seconds_count{result=\"refused\"} 1\n",
                            "vt_edge_route_connections_total{route=\"rt_a\"} 0\n",
                            "vt_edge_route_connect_failures_total{route=\"rt_a\"} 0\n")
                    .doesNotContain("shop.example", "2001:db8", "inst_");
            Set<String> labels = LABEL.matcher(text)
                    .results()
                    .map(MatchResult::group)
                    .map(each -> each.replaceAll("\\W", ""))
                    .collect(Collectors.toCollection(TreeSet::new));
            assertThat(labels).containsExactly("kind", "le", "listener", "reason", "result", "route", "state");
        }
    }
}
