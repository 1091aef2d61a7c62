package dev.vt.eventlog.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.eventlog.ChangeListener;
import dev.vt.eventlog.EventFilter;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.StoredEvent;
import dev.vt.kernel.Json;
import dev.vt.testkit.TestLog;
import dev.vt.testkit.log.Shop;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The gap in these tests is so large that any code that iterates over ids times out. */
class LogRecoveryTest {
    private static final long SEEN = 1_000_000_000_000_000L;
    private static final long RESUMED = LogRecovery.beyond(SEEN);
    private static final EventSchemas SCHEMAS =
            EventSchemas.builder().document(Json.parse("""
                    {
                      "project.created@1": {"type": "object", "properties": {"name": {"type": "string"}}},
                      "cluster.recovered@1": {"type": "object"}
                    }""")).build();

    @RegisterExtension
    final TestLog log = TestLog.of(Shop.VIEWS, SCHEMAS);

    @RegisterExtension
    final TestLog joining = TestLog.of(Shop.VIEWS, SCHEMAS);

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void theGapInTheIdsCostsNoTime() throws Exception {
        log.append(log.batch().event(Shop.created("prj_1", "before")));
        LogRecovery.leaveGap(log.database().address(), SEEN);
        log.reopen();
        // A restore builds the views while the log still ends in the gap.
        rebuild();

        log.append(log.batch().event(Shop.event(LogRecovery.EVENT, "cls_1", Json.object())));
        log.append(log.batch().event(Shop.created("prj_2", "after")));
        rebuild();
        assertThat(log.store().events().read(0, 10, EventFilter.ALL).events())
                .extracting(StoredEvent::eventId)
                .containsExactly(1L, RESUMED + 1, RESUMED + 2);

        installSnapshot();
        joining.reopen();
        assertThat(joining.verify()).isEqualTo(log.verify());
    }

    private void rebuild() {
        log.store().rebuild(Shop.PROJECTS.name());
        log.store().rebuild(Shop.SUMMARY.name());
    }

    private void installSnapshot() throws Exception {
        try (Database from = Database.open(log.database().address(), 1);
                Database into = Database.open(joining.database().address(), 1);
                Handle source = from.connect(Database.LIVE)) {
            source.execute("UPDATE log.log_head SET raft_term = 1, raft_index = 1");
            SnapshotInstaller installer =
                    new SnapshotInstaller(into, SCHEMAS, Shop.VIEWS, new HeadSignal(), ChangeListener.NONE);
            ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
            new SnapshotSource(from, Shop.VIEWS).write(installer.request(), snapshot);
            assertThat(installer.install(new ByteArrayInputStream(snapshot.toByteArray())))
                    .isPresent();
        }
    }
}
