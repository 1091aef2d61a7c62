package dev.vt.edge.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A table is unaffected by the edits that produce the next one. */
class RouteNamesTest {
    private final TableCompiler compiler = new TableCompiler(Tables.EDGE, Tables.CLUSTER);

    private Route route(String name) {
        return compiler.compile(
                        Tables.revision(1).tls("rt_" + name, name, 443, 80).build())
                .routes()
                .findFirst()
                .orElseThrow();
    }

    @Test
    void editsBehaveLikeAMapAndLeaveEarlierVersionsUnchanged() {
        List<Route> some = List.of(route("a.example"), route("b.example"), route("c.example"));
        Random random = new Random(5);
        Map<String, Route> expected = new HashMap<>();
        RouteNames names = RouteNames.NONE;
        for (int i = 0; i < 3000; i++) {
            Map<String, Route> before = Map.copyOf(expected);
            RouteNames last = names;
            RouteNames.Edit edit = names.edit();
            for (int j = random.nextInt(4); j >= 0; j--) {
                String name = "host-" + random.nextInt(500);
                if (random.nextInt(3) == 0) {
                    edit.remove(name);
                    expected.remove(name);
                } else {
                    Route route = some.get(random.nextInt(some.size()));
                    assertThat(edit.put(name, route)).isSameAs(expected.put(name, route));
                }
            }
            names = edit.done();
            assertSays(last, before);
        }
        assertSays(names, expected);
    }

    private static void assertSays(RouteNames names, Map<String, Route> expected) {
        assertThat(names.size()).isEqualTo(expected.size());
        assertThat(names.routes()).hasSize(expected.size());
        expected.forEach((name, route) -> assertThat(names.get(name)).isSameAs(route));
        assertThat(names.get("another.example")).isNull();
    }
}
