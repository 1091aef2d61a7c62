package dev.vt.edge.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.api.edge.EdgeTable;
import dev.vt.api.edge.EdgeTableChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableStoreTest {
    @TempDir
    Path directory;

    private TableStore store;

    @BeforeEach
    void open() throws IOException {
        store = new TableStore(directory);
    }

    private static EdgeTable table(long revision, int backend) {
        return Tables.revision(revision)
                .tcp("rt_a", 1001, backend)
                .tcp("rt_b", 1002, 80)
                .build();
    }

    private void change(EdgeTable before, EdgeTable after) throws IOException {
        store.save(after, EdgeTableChange.between(before, after));
    }

    /** Returns all saved tables that the store offers, newest first. */
    private static List<EdgeTable> offered(TableStore store) throws IOException {
        List<EdgeTable> all = new ArrayList<>();
        boolean taken = store.offer(table -> {
            all.add(table);
            throw new InvalidTableException("not this one");
        });
        assertThat(taken).isFalse();
        return all;
    }

    private Path file(String ending) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .sorted()
                    .toList()
                    .getLast();
        }
    }

    @Test
    void lastFiveAreKeptNewestFirst() throws Exception {
        for (int i = 1; i <= 12; i++) {
            store.save(table(i, 80));
        }
        assertThat(offered(new TableStore(directory)))
                .extracting(EdgeTable::revision)
                .containsExactly(12L, 11L, 10L, 9L, 8L);
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files).hasSize(10);
        }
    }

    @Test
    void laterTableOfOneRevisionReplacesTheEarlier() throws Exception {
        for (int i = 1; i < 6; i++) {
            store.save(table(1, i));
            assertThat(offered(store)).containsExactly(table(1, i));
        }
    }

    @Test
    void damagedAndUnfinishedFilesAreLeftOut() throws Exception {
        store.save(table(1, 80));
        store.save(table(2, 80));
        Files.writeString(file(".json"), "{}");
        Files.writeString(directory.resolve("table.new.999999999"), "half");
        assertThat(offered(new TableStore(directory))).containsExactly(table(1, 80));
    }

    @Test
    void changesAreThereAfterACrash() throws Exception {
        store.save(table(1, 80));
        for (int i = 2; i < 9; i++) {
            change(table(i - 1, 79 + i - 1), table(i, 79 + i));
            assertThat(offered(new TableStore(directory))).containsExactly(table(i, 79 + i));
        }
    }

    /** A crash truncates the last change; nothing is appended after it. */
    @Test
    void aPartlyWrittenChangeIsIgnored() throws Exception {
        store.save(table(1, 80));
        change(table(1, 80), table(2, 81));
        Path changes = file(".changes");
        byte[] whole = Files.readAllBytes(changes);
        for (int length = 0; length < whole.length - 1; length++) {
            Files.write(changes, Arrays.copyOf(whole, length));
            assertThat(offered(new TableStore(directory))).containsExactly(table(1, 80));
        }
        TableStore next = new TableStore(directory);
        next.save(table(3, 82), EdgeTableChange.between(table(1, 80), table(3, 82)));
        assertThat(offered(next)).containsExactly(table(3, 82), table(1, 80));
    }

    @Test
    void anotherProcessChangesAreNotMixedIn() throws Exception {
        store.save(table(1, 80));
        change(table(1, 80), table(4, 84));
        TableStore predecessor = new TableStore(directory);
        predecessor.save(table(1, 80));
        Path changes = file(".changes");
        change(table(4, 84), table(5, 85));
        predecessor.save(table(2, 81), EdgeTableChange.between(table(1, 80), table(2, 81)));
        assertThat(Files.readAllLines(changes)).hasSize(2);
        assertThat(offered(new TableStore(directory))).containsExactly(table(2, 81));
    }

    /** This bounds the number of changes that are replayed at start-up. */
    @Test
    void manyChangesBecomeAWholeTable() throws Exception {
        EdgeTable last = table(1, 80);
        store.save(last);
        long most = 0;
        for (int i = 2; Files.size(file(".changes")) >= most; i++) {
            most = Files.size(file(".changes"));
            EdgeTable next = Tables.revision(i)
                    .route("rt_a", "tls_passthrough", "a".repeat(60_000), i, "off", List.of(), false, "round_robin", 1)
                    .build();
            change(last, next);
            last = next;
        }
        assertThat(most).isBetween(900_000L, 1L << 20);
        assertThat(offered(new TableStore(directory)).getFirst()).isEqualTo(last);
    }

    @Test
    void aFailedAppendIsFollowedByAFullTable() throws Exception {
        store.save(table(1, 80));
        Path changes = file(".changes");
        Files.delete(changes);
        Files.createDirectory(changes);
        assertThatThrownBy(() -> change(table(1, 80), table(2, 81))).isInstanceOf(IOException.class);
        Files.delete(changes);
        Files.writeString(changes, "half a li", StandardOpenOption.CREATE);

        change(table(2, 81), table(3, 82));

        assertThat(offered(new TableStore(directory)).getFirst()).isEqualTo(table(3, 82));
    }
}
