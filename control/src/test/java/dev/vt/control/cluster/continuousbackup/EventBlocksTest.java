package dev.vt.control.cluster.continuousbackup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.backup.format.BackupFormatException;
import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.control.crypto.masterkey.MasterKeyFile;
import dev.vt.control.storage.volumebackup.BackupStores;
import dev.vt.eventlog.ProjectionSet;
import dev.vt.eventlog.store.EventBlock;
import dev.vt.eventlog.store.LogRecovery;
import dev.vt.testkit.TestBatch;
import dev.vt.testkit.TestDatabase;
import dev.vt.testkit.TestLog;
import dev.vt.testkit.log.Shop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class EventBlocksTest {
    @RegisterExtension
    final TestLog log = TestLog.of(ProjectionSet.EMPTY, Shop.SCHEMAS);

    @TempDir
    Path directory;

    private MasterKeyFile keys;
    private SealedObjects objects;

    /** Skips ids as a recovery does, which completes two blocks with few events. */
    @BeforeEach
    void fill() throws IOException {
        keys = MasterKeyFile.createIfAbsent(directory.resolve("master.key"), log.ids(), new SecureRandom());
        objects = new SealedObjects(
                ObjectStore.of(BackupStores.directory("main", directory.toString()), log.clock()),
                "cls_1",
                keys,
                directory,
                log.clock());
        log.skipVerification();
        sql("UPDATE log.log_head SET event_id = " + (EventBlock.IDS - 3));
        log.reopen();
        TestBatch batch = log.batch().event(Shop.created("prj_1", "one"));
        Stream.of("inst_1", "inst_2", "inst_3", "inst_4").forEach(id -> batch.event(Shop.allocated(id, "node_1", 1)));
        log.append(batch.event(Shop.stopped("inst_1")));
        LogRecovery.leaveGap(log.database().address(), 0);
        log.reopen();
        log.append(log.batch().event(Shop.stopped("inst_2")));
    }

    @Test
    void chainsShareBlocksAndRestoreTheSameTables() throws IOException {
        assertThat(EventBlock.completed(log.database().address()))
                .extracting(EventBlock::last)
                .containsExactly(10_000L, 10_003L);
        start(0, false);
        assertThat(blocks()).isEmpty();
        assertRestores();

        start(1, true);
        byte[] first = Files.readAllBytes(blocks().getFirst());
        ChainWriter next = start(BlockShipper.CHECK_DAYS, true);
        assertThat(blocks().getFirst())
                .as("another upload would have another file key")
                .hasBinaryContent(first);
        List<String> before = tables(log.database());
        long head = next.lastEventId();
        log.append(log.batch().event(Shop.stopped("inst_3")).event(Shop.renamed("prj_1", "two")));
        next.writeSegment(Instant.EPOCH);
        assertRestores();
        assertThat(restore(head)).isEqualTo(before);
    }

    @Test
    void aMissingOrDamagedBlockIsNamedAndUploadedAgain() throws IOException {
        ChainWriter chain = start(1, true);
        Path block = blocks().getFirst();
        assertThat(chain.hasArchive()).isTrue();
        Files.delete(block);
        assertThat(chain.hasArchive()).isFalse();
        assertRefused(block);

        start(2, true);
        byte[] bytes = Files.readAllBytes(block);
        Files.write(block, Arrays.copyOf(bytes, bytes.length - 1));
        assertRefused(block);

        start(BlockShipper.CHECK_DAYS, true);
        assertRestores();
    }

    @Test
    void damagedEventsAreNotShared() throws IOException {
        sql(
                "ALTER TABLE log.events DISABLE TRIGGER events_are_immutable; UPDATE log.events SET payload = '{}' WHERE event_id = 10001");
        start(1, true);
        assertThat(blocks()).hasSize(1);
        assertRestores();
    }

    @Test
    void blocksExpireWithTheLastChainOfTheirMasterKey() throws IOException {
        start(1, true);
        Files.setLastModifiedTime(blocks().getFirst(), FileTime.from(Instant.EPOCH));
        assertThat(BlockShipper.expired(objects, id(9, keys.primaryKeyId()), List.of()))
                .isEmpty();
        assertThat(BlockShipper.expired(objects, id(9, "mk_next"), objects.chains()))
                .isEmpty();
        assertThat(BlockShipper.expired(objects, id(9, "mk_next"), List.of()))
                .map(directory::resolve)
                .containsExactly(blocks().getFirst());
    }

    private Chain.Id id(int day, String keyId) {
        return new Chain.Id(
                Instant.EPOCH, log.store().events().head(), Instant.EPOCH.plus(Duration.ofDays(day)), keyId);
    }

    private ChainWriter start(int day, boolean withBlocks) throws IOException {
        return new ChainWriter(objects, log.database().address(), id(day, keys.primaryKeyId()), withBlocks);
    }

    private List<Path> blocks() throws IOException {
        return objects.store().list(objects.blocks()).stream()
                .map(entry -> directory.resolve(entry.key()))
                .toList();
    }

    private void assertRestores() throws IOException {
        assertThat(restore(Long.MAX_VALUE)).isEqualTo(tables(log.database()));
    }

    private void assertRefused(Path block) {
        assertThatThrownBy(() -> restore(Long.MAX_VALUE))
                .isInstanceOf(BackupFormatException.class)
                .hasMessageContaining(directory.relativize(block).toString());
    }

    private List<String> restore(long toEvent) throws IOException {
        try (TestDatabase target = TestDatabase.createEmpty()) {
            StoredBackup backup = new StoredBackup(objects.store(), "cls_1", keys, directory, log.clock());
            backup.readLog(backup.select(toEvent), target.address(), toEvent);
            return tables(target);
        }
    }

    private static List<String> tables(TestDatabase database) {
        return Jdbi.create(database.address().dataSource())
                .withHandle(handle -> handle.select(
                                "SELECT e::text FROM log.events e UNION ALL SELECT a::text FROM log.aggregates a ORDER BY 1")
                        .mapTo(String.class)
                        .list());
    }

    private void sql(String statement) {
        Jdbi.create(log.database().address().dataSource()).useHandle(handle -> handle.execute(statement));
    }
}
