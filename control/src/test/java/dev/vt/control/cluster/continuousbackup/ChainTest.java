package dev.vt.control.cluster.continuousbackup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.eventlog.apply.LogHead;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChainTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final String ROOT = "control-plane/cl_1/";

    private static Chain.Id id(long restoredAt, long firstEventId) {
        return new Chain.Id(Instant.ofEpochMilli(restoredAt), firstEventId, Instant.EPOCH, "mk_1");
    }

    private static String key(Chain.Id id, int number, long eventId) {
        return id.key(ROOT, number, new LogHead(eventId, eventId, "", Instant.EPOCH, Instant.EPOCH, Instant.EPOCH, 1));
    }

    private static List<Chain> chains(String... keys) {
        return Chain.of(Stream.of(keys)
                .sorted()
                .map(key -> new ObjectStore.Entry(key, Instant.EPOCH))
                .toList());
    }

    @Test
    void aRestoredHistoryIsNewerThanALongerOneBeforeIt() {
        assertThat(chains(key(id(5, 10), 0, 10), key(id(0, 900), 0, 900), key(id(0, 20), 0, 20)))
                .extracting(Chain::id)
                .containsExactly(id(0, 20), id(0, 900), id(5, 10));
    }

    @Test
    void aRepeatedUploadReplacesTheFirstAndAGapEndsTheChain() {
        Chain.Id id = id(0, 9);
        Chain chain = chains(key(id, 0, 9), key(id, 1, 10), key(id, 1, 11), key(id, 2, 12) + ".part", key(id, 3, 15))
                .getFirst();

        assertThat(chain.pieces()).extracting(Chain.Piece::lastEventId).containsExactly(9L, 11L);
        assertThat(chain.broken()).isTrue();
        assertThat(chain.highestEventId()).isEqualTo(15);
    }

    @Test
    void retentionCountsOnlyUsableChainsAndSparesThoseOfASuccessor() {
        List<Chain> all = chains(
                key(id(0, 1), 0, 1),
                key(id(0, 2), 0, 2),
                key(id(0, 3), 0, 3) + ".part",
                key(id(0, 4), 0, 4),
                key(id(7, 1), 0, 1));

        assertThat(Chain.expired(all, id(0, 4), 2, DAY)).extracting(Chain::id).containsExactly(id(0, 1), id(0, 3));
        assertThat(Chain.expired(all, id(0, 4), 1, DAY))
                .extracting(Chain::id)
                .containsExactly(id(0, 1), id(0, 2), id(0, 3));
    }

    @Test
    void leaderChangesDoNotDisplaceTheBackupsOfEarlierDays() {
        List<Chain.Id> ids = Stream.of(0, 24, 25, 48, 72, 73, 74, 75, 76)
                .map(hour -> new Chain.Id(Instant.EPOCH, hour, Instant.EPOCH.plus(Duration.ofHours(hour)), "k"))
                .toList();
        List<Chain> all = chains(ids.stream().map(id -> key(id, 0, 1)).toArray(String[]::new));

        assertThat(Chain.expired(all, ids.getLast(), 3, DAY))
                .extracting(chain -> chain.id().firstEventId())
                .containsExactly(0L, 24L, 72L, 73L);
    }
}
