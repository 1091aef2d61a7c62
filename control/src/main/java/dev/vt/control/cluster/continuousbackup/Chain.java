package dev.vt.control.cluster.continuousbackup;

import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.eventlog.apply.LogHead;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A full archive and the segments that follow it.
 *
 * @param pieces the usable objects in order, starting with the archive; empty if the archive was never completed
 * @param broken whether a segment is missing, so that later ones are unusable
 * @param keys all objects in its directory
 * @param highestEventId the newest event in any of its objects
 */
public record Chain(Id id, List<Piece> pieces, boolean broken, List<String> keys, long highestEventId) {
    private static final Pattern KEY = Pattern.compile(".*/log/(\\d{13})-(\\d{18})-(\\d{13})-([^/]+)/([^/]+)");
    private static final Pattern PIECE = Pattern.compile("(\\d{8})-\\d{18}-(\\d{18})\\.vtbackup");

    public Chain {
        pieces = List.copyOf(pieces);
        keys = List.copyOf(keys);
    }

    /**
     * Identifies a chain. Names sort from the oldest to the newest.
     *
     * @param history when the cluster was last restored; the epoch if it never was
     * @param firstEventId the newest event when the chain started
     */
    public record Id(Instant history, long firstEventId, Instant startedAt, String masterKeyId) {
        String name() {
            return String.format(
                    Locale.ROOT,
                    "%013d-%018d-%013d-%s",
                    history.toEpochMilli(),
                    firstEventId,
                    startedAt.toEpochMilli(),
                    masterKeyId);
        }

        private long periodNumber(Duration period) {
            return startedAt.toEpochMilli() / period.toMillis();
        }

        String directory(String root) {
            return root + "log/" + name() + "/";
        }

        String key(String root, int number, LogHead head) {
            return directory(root)
                    + String.format(
                            Locale.ROOT, "%08d-%018d-%018d.vtbackup", number, head.appliedIndex(), head.eventId());
        }
    }

    /** An archive or a segment. */
    public record Piece(String key, long lastEventId, Instant storedAt, String masterKeyId) {}

    /** Returns the chains among the objects of one cluster, oldest first. */
    static List<Chain> of(List<ObjectStore.Entry> sorted) {
        Map<Id, List<ObjectStore.Entry>> objects = new LinkedHashMap<>();
        for (ObjectStore.Entry entry : sorted) {
            Matcher key = KEY.matcher(entry.key());
            if (key.matches()) {
                Id id = new Id(
                        Instant.ofEpochMilli(Long.parseLong(key.group(1))),
                        Long.parseLong(key.group(2)),
                        Instant.ofEpochMilli(Long.parseLong(key.group(3))),
                        key.group(4));
                objects.computeIfAbsent(id, _ -> new ArrayList<>()).add(entry);
            }
        }
        return objects.entrySet().stream()
                .map(each -> of(each.getKey(), each.getValue()))
                .toList();
    }

    private static Chain of(Id id, List<ObjectStore.Entry> sorted) {
        // An upload that timed out may have succeeded. Its retry has the same number, sorts later, and includes it.
        Map<Integer, Piece> numbered = new HashMap<>();
        for (ObjectStore.Entry entry : sorted) {
            Matcher name = PIECE.matcher(entry.key().substring(entry.key().lastIndexOf('/') + 1));
            if (name.matches()) {
                numbered.put(
                        Integer.parseInt(name.group(1)),
                        new Piece(entry.key(), Long.parseLong(name.group(2)), entry.modified(), id.masterKeyId()));
            }
        }
        List<Piece> pieces = Stream.iterate(0, numbered::containsKey, number -> number + 1)
                .map(numbered::get)
                .toList();
        return new Chain(
                id,
                pieces,
                pieces.size() < numbered.size(),
                sorted.stream().map(ObjectStore.Entry::key).toList(),
                numbered.values().stream().mapToLong(Piece::lastEventId).max().orElse(0));
    }

    /**
     * Returns the chains that retention deletes. It keeps the newest chains, and also the newest chain of each of the
     * last periods, because a series of leader changes must not displace all older restore points. Pure.
     *
     * @param all oldest first
     * @param current chains after it belong to a newer leader or to a restored cluster, and are left alone
     */
    static List<Chain> expired(List<Chain> all, Id current, int keep, Duration period) {
        List<Chain> older = all.stream()
                .filter(chain -> chain.id().name().compareTo(current.name()) < 0)
                .toList();
        List<Chain> usable =
                older.stream().filter(chain -> !chain.pieces().isEmpty()).toList();
        Set<Id> kept = new HashSet<>();
        usable.reversed().stream().limit(keep - 1L).forEach(chain -> kept.add(chain.id()));
        Set<Long> periods = new HashSet<>(Set.of(current.periodNumber(period)));
        for (Chain chain : usable.reversed()) {
            if (periods.size() < keep && periods.add(chain.id().periodNumber(period))) {
                kept.add(chain.id());
            }
        }
        return older.stream().filter(chain -> !kept.contains(chain.id())).toList();
    }
}
