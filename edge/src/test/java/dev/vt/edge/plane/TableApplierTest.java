package dev.vt.edge.plane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.api.edge.EdgeTable;
import dev.vt.api.edge.EdgeTableChange;
import dev.vt.edge.relay.ConnectionObserver;
import dev.vt.edge.relay.Relay;
import dev.vt.edge.relay.RelaySettings;
import dev.vt.edge.table.InvalidTableException;
import dev.vt.edge.table.TableStore;
import dev.vt.edge.table.Tables;
import dev.vt.kernel.Json;
import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableApplierTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("::1");

    @TempDir
    Path directory;

    private Relay relay;
    private TableApplier applier;
    private int port;

    @BeforeEach
    void start() throws Exception {
        try (ServerSocket socket = new ServerSocket(0, 1, LOOPBACK)) {
            port = socket.getLocalPort();
        }
        relay = new Relay(RelaySettings.standard(LOOPBACK), ConnectionObserver.none());
        applier = new TableApplier(
                new EdgeIdentity(Tables.EDGE, Tables.CLUSTER),
                relay,
                new TableStore(directory.resolve("tables")),
                (active, nanos) -> {});
    }

    @AfterEach
    void stop() {
        relay.close();
    }

    private byte[] table(long revision, int backend) {
        return Json.bytes(Tables.revision(revision).tcp("rt_a", port, backend).build());
    }

    private TableApplier.Outcome apply(byte[] json) {
        return applier.apply(new ByteArrayInputStream(json));
    }

    private TableApplier.Outcome change(EdgeTable before, EdgeTable after) {
        return applier.applyChange(new ByteArrayInputStream(Json.bytes(EdgeTableChange.between(before, after))));
    }

    private int backendPort() {
        return relay.table()
                .routes()
                .findFirst()
                .orElseThrow()
                .backends()
                .getFirst()
                .address()
                .getPort();
    }

    /** A full or missing disk does not prevent a table from being served. */
    @Test
    void aTableThatCannotBeSavedIsStillApplied() throws Exception {
        assertThat(apply(table(5, 80)).revision()).isEqualTo(5);
        try (var kept = Files.list(directory.resolve("tables"))) {
            for (Path file : kept.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(directory.resolve("tables"));
        Files.writeString(directory.resolve("tables"), "no directory");

        TableApplier.Outcome outcome = apply(table(6, 81));

        assertThat(outcome.rejection()).isEmpty();
        assertThat(backendPort()).isEqualTo(81);
    }

    @Test
    void unknownFieldsAreIgnoredInAnyPosition() {
        String json = new String(table(5, 80), StandardCharsets.UTF_8);
        String more = "\"more\":{\"routes\":[{\"deep\":[1]}]}";
        for (String said : new String[] {
            json.replaceFirst("\\{", "{" + more + ","), json.substring(0, json.length() - 1) + "," + more + "}"
        }) {
            assertThat(apply(said.getBytes(StandardCharsets.UTF_8)).rejection())
                    .as(said)
                    .isEmpty();
            assertThat(backendPort()).isEqualTo(80);
        }
    }

    @Test
    void aMalformedTableLeavesTheOldOneActive() {
        apply(table(5, 80));
        String good = new String(table(6, 81), StandardCharsets.UTF_8);
        for (String bad : new String[] {
            "",
            "[]",
            "{}",
            good + "{}",
            good.substring(0, good.length() - 1),
            good.replace("\"routes\":[", "\"routes\":[1,"),
            good.replace("\"routes\":[", "\"routes\":[,"),
            good.replaceFirst("\"routes\":.*", "\"routes\":7}")
        }) {
            assertThat(apply(bad.getBytes(StandardCharsets.UTF_8)).rejection())
                    .as(bad)
                    .isPresent();
            assertThat(backendPort()).isEqualTo(80);
        }
        EdgeTable next = Tables.revision(7).tcp("rt_a", port, 82).build();
        assertThat(apply(Json.bytes(next)).rejection()).isEmpty();
        assertThat(backendPort()).isEqualTo(82);
    }

    @Test
    void aChangeIsToTheLastTableThatWasSentAndNoOther() {
        EdgeTable first = Tables.revision(5).tcp("rt_a", port, 80).build();
        EdgeTable second = Tables.revision(6).tcp("rt_a", port, 81).build();
        EdgeTable third = Tables.revision(7).tcp("rt_a", port, 82).build();
        assertThatThrownBy(() -> change(first, second)).isInstanceOf(InvalidTableException.class);
        apply(Json.bytes(first));
        assertThatThrownBy(() -> change(second, third)).isInstanceOf(InvalidTableException.class);
        assertThat(backendPort()).isEqualTo(80);
        assertThat(change(first, second).revision()).isEqualTo(6);
        assertThat(change(second, third).revision()).isEqualTo(7);
        assertThat(backendPort()).isEqualTo(82);
        apply("{".getBytes(StandardCharsets.UTF_8));
        assertThatThrownBy(() -> change(third, first)).isInstanceOf(InvalidTableException.class);
    }

    /** The server does not know which tables an edge has rejected, and bases its next change on them. */
    @Test
    void aChangeOfARefusedTableCanMendIt() throws Exception {
        EdgeTable good = Tables.revision(5).tcp("rt_a", port, 80).build();
        EdgeTable bad =
                Tables.revision(6).tcp("rt_a", port, 81).tcp("rt_b", port, 81).build();
        EdgeTable mended = Tables.revision(7).tcp("rt_a", port, 81).build();
        apply(Json.bytes(good));
        assertThat(change(good, bad).rejection()).isPresent();
        assertThat(applier.differences()).containsExactly("~ rt_a backends", "+ rt_b");
        assertThat(backendPort()).isEqualTo(80);
        assertThat(change(bad, mended).rejection()).isEmpty();
        assertThat(applier.differences()).isEmpty();
        assertThat(backendPort()).isEqualTo(81);

        assertThat(restored()).isEqualTo(7);
    }

    /** Simulates a restart with a saved table that is newer than the connected server's. */
    @Test
    void anOlderTableIsNotAppliedButIsTheBaseOfTheNextChange() throws Exception {
        EdgeTable old = Tables.revision(5).tcp("rt_a", port, 80).build();
        EdgeTable next = Tables.revision(10)
                .tcp("rt_a", port, 80)
                .tcp("rt_c", port + 1, 80)
                .build();
        apply(table(9, 99));
        assertThat(apply(Json.bytes(old)).revision()).isEqualTo(9);
        assertThat(backendPort()).isEqualTo(99);
        assertThat(change(old, next).revision()).isEqualTo(10);
        assertThat(relay.table().routes()).hasSize(2);
        assertThat(backendPort()).isEqualTo(80);
        assertThat(restored()).isEqualTo(10);
    }

    @Test
    void aRouteThatIsThereTwiceIsRefusedAfterAGoodTableToo() {
        String good = new String(table(5, 80), StandardCharsets.UTF_8);
        apply(table(5, 80));
        String route = good.substring(good.indexOf("[{") + 1, good.lastIndexOf(']'));
        String twice = good.replace(route, route + "," + route);
        assertThat(apply(twice.getBytes(StandardCharsets.UTF_8)).rejection()).isPresent();
    }

    /** @return the active revision after a restart */
    private long restored() throws Exception {
        relay.close();
        start();
        return applier.restore();
    }
}
