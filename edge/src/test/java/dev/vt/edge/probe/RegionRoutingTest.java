package dev.vt.edge.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.edge.table.Backend;
import dev.vt.edge.table.Ejection;
import dev.vt.edge.table.Route;
import dev.vt.edge.table.RoutingTable;
import dev.vt.edge.table.TableCompiler;
import dev.vt.edge.table.Tables;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The edge is in fra. Backends are named by their ports. */
class RegionRoutingTest {
    private final TableCompiler compiler = new TableCompiler(Tables.EDGE, Tables.CLUSTER);
    private final RegionDistances distances = new RegionDistances();
    private RoutingTable table = RoutingTable.EMPTY;

    private static Tables threeRegions() {
        return Tables.revision(1).tcp("r", 7000, 1, 2, 3, 4).regions("iad", "fra", "lon", "fra");
    }

    private Route route() {
        return table.routes().findFirst().orElseThrow();
    }

    private List<Integer> candidates(int max) {
        return route().candidates(0, max).stream()
                .map(backend -> backend.address().getPort())
                .toList();
    }

    private Set<Integer> firstChoices() {
        return Stream.generate(() -> candidates(1).getFirst()).limit(12).collect(Collectors.toSet());
    }

    private void probed(Optional<Duration> lon) {
        distances.update(table.regions(), Map.of("lon", lon, "iad", Optional.of(Duration.ofMillis(150))));
    }

    @Test
    void localBackendsTakeTurnsAndTheNearestRegionIsTheRetry() {
        table = compiler.compile(threeRegions().in("fra").build());
        probed(Optional.of(Duration.ofMillis(30)));

        assertThat(firstChoices()).containsExactlyInAnyOrder(2, 4);
        assertThat(candidates(4)).endsWith(3, 1);
    }

    @Test
    void anEdgeWithoutARegionUsesAllBackendsUntilItGetsOne() {
        table = compiler.compile(threeRegions().build());
        assertThat(firstChoices()).containsExactlyInAnyOrder(1, 2, 3, 4);

        table = compiler.compile(threeRegions().in("lon").build());
        assertThat(firstChoices()).containsExactly(3);
    }

    @Test
    void leastConnectionsDoesNotLeaveABusyRegion() {
        table = compiler.compile(Tables.revision(1)
                .route("r", "tcp_raw", "", 7000, "off", List.of(), false, "least_connections", 1, 2, 3)
                .regions("lon", "fra", "fra")
                .in("fra")
                .build());
        route().backends().get(1).opened();
        route().backends().get(1).opened();
        route().backends().get(2).opened();

        assertThat(candidates(3)).containsExactly(3, 2, 1);
        assertThat(table.openedByRegion()).isEqualTo(Map.of("fra", 3L, "lon", 0L));
    }

    @Test
    void allLocalBackendsAreEjectedIfAnotherRegionCanServe() {
        table = compiler.compile(Tables.revision(1)
                .tcp("r", 7000, 1, 2, 3, 4)
                .regions("fra", "fra", "fra", "lon")
                .in("fra")
                .build());
        for (Backend backend : route().backends()) {
            for (int i = 0; i < Ejection.STANDARD.failures(); i++) {
                route().connectFailed(backend, 0, Ejection.STANDARD);
            }
        }

        assertThat(firstChoices()).containsExactly(4);
        assertThat(route().backendsOut(0)).isEqualTo(3);
    }

    @Test
    void aRegionIsAvoidedAfterTwoMissedRoundsUntilItAnswers() {
        table = compiler.compile(Tables.revision(1)
                .tcp("r", 7000, 1, 2)
                .regions("iad", "lon")
                .in("fra")
                .build());
        probed(Optional.of(Duration.ofMillis(30)));
        probed(Optional.empty());
        assertThat(firstChoices()).containsExactly(2);

        probed(Optional.empty());
        assertThat(candidates(2)).containsExactly(1, 2);

        probed(Optional.of(Duration.ofMillis(30)));
        assertThat(firstChoices()).containsExactly(2);
    }
}
