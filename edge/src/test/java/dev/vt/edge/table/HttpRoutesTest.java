package dev.vt.edge.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Objects;
import org.junit.jupiter.api.Test;

class HttpRoutesTest {
    private static final String HOST = "app.example.com";

    private final TableCompiler compiler = new TableCompiler(Tables.EDGE, Tables.CLUSTER);

    @Test
    void listenersOfHttpRoutesComeAndGoWithThem() {
        RoutingTable with = compiler.compile(
                Tables.revision(1).http("rt_a", HOST, "", 443, 1).build());
        assertThat(with.endpoints())
                .containsExactly(
                        Endpoint.shared(80), Endpoint.sharedIpv4(80), Endpoint.shared(443), Endpoint.sharedIpv4(443));
        assertThat(compiler.compile(Tables.revision(2).build()).endpoints()).isEmpty();
    }

    @Test
    void l4RoutesKeepTheirListenersAndNeverGetSharedIpv4() {
        RoutingTable table = compiler.compile(Tables.revision(1)
                .http("rt_a", HOST, "", 443, 1)
                .tcp("rt_b", 80, 1)
                .tls("rt_c", "db.example.com", 443, 1)
                .at("192.0.2.1")
                .build());
        assertThat(table.at(Endpoint.shared(80))).isInstanceOf(PortTable.Tcp.class);
        assertThat(table.at(Endpoint.sharedIpv4(80))).isInstanceOf(PortTable.PlainHttp.class);
        assertThat(Objects.requireNonNull(table.at(new Endpoint(443, "192.0.2.1")))
                        .byName()
                        .size())
                .isOne();
        assertThat(Objects.requireNonNull(table.at(Endpoint.sharedIpv4(443)))
                        .byName()
                        .size())
                .isZero();
    }

    @Test
    void aPrefixWithTwoRoutesIsRefusedAndTheLastGoodTableStays() {
        RoutingTable good = compiler.compile(
                Tables.revision(1).http("rt_a", HOST, "/api", 443, 1).build());
        Tables twice = Tables.revision(2).http("rt_a", HOST, "/api", 443, 1).http("rt_b", HOST, "/api/", 443, 1);
        assertThatThrownBy(() -> compiler.compile(twice.build())).hasMessageContaining("two routes");
        assertThat(compiler.compile(Tables.revision(3)
                                .http("rt_a", HOST, "/api", 443, 1)
                                .build())
                        .http())
                .isSameAs(good.http());
    }
}
