package dev.vt.edge.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.edge.EdgeTable;
import dev.vt.api.edge.EdgeTableChange;
import dev.vt.kernel.Json;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Tests that applying incremental changes gives the same result as the full table. */
class TableChangesTest {
    @Provide
    Arbitrary<List<EdgeTable>> tables() {
        Arbitrary<Map<String, Integer>> backends = Arbitraries.maps(
                        Arbitraries.integers().between(0, 40).map("rt_%02d"::formatted),
                        Arbitraries.integers().between(1, 3))
                .ofMaxSize(30);
        return backends.flatMap(routes -> Arbitraries.of(true, false).map(drains -> table(routes, drains)))
                .list()
                .ofMaxSize(8);
    }

    private static EdgeTable table(Map<String, Integer> backends, boolean drains) {
        Tables table = Tables.revision(backends.hashCode() & 0xffff);
        backends.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(route -> table.tls(route.getKey(), route.getKey() + ".example", 443, route.getValue()));
        return drains ? table.draining().build() : table.build();
    }

    @Property(tries = 300)
    void changesOneAfterTheOtherMakeTheTableThatIsSentWhole(@ForAll("tables") List<EdgeTable> sent) {
        EdgeTable edge = table(Map.of(), false);
        EdgeTable server = edge;
        for (EdgeTable next : sent) {
            byte[] wire = Json.bytes(EdgeTableChange.between(server, next));
            edge = TableReader.change(new ByteArrayInputStream(wire)).applyTo(edge);
            server = next;
            assertThat(edge).isEqualTo(next);
        }
    }
}
