package dev.vt.agent.sleep;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The memory that a node's instances with {@code sleep_after} share. Instances are admitted in the order in which they asked, and
 * those that have been idle longest are asked to sleep early to free memory for them. Thread-safe; no call blocks.
 */
public final class SleepPool {
    /** An instance is not evicted between requests that follow each other closely. */
    public static final Duration MIN_IDLE = Duration.ofSeconds(1);

    private final Map<String, Member> awake = new HashMap<>();
    private final Map<String, Long> waiting = new LinkedHashMap<>();
    private long capacity;

    private static final class Member {
        final long bytes;
        final Runnable evict;
        Instant idleSince = Instant.MAX;
        boolean leaving;

        Member(long bytes, Runnable evict) {
            this.bytes = bytes;
            this.evict = evict;
        }
    }

    public synchronized void resize(long bytes) {
        capacity = bytes;
    }

    /**
     * Reserves memory. After a refusal the instance stays queued, and must call again or {@link #leave}.
     *
     * @param evict asks the instance to sleep; it responds with {@link #leave} or {@link #idleSince}. Must not block.
     */
    public synchronized boolean admit(String id, long bytes, Runnable evict, Instant now) {
        if (awake.containsKey(id)) {
            return true;
        }
        waiting.putIfAbsent(id, bytes);
        long ahead = waiting.entrySet().stream()
                .takeWhile(entry -> !entry.getKey().equals(id))
                .mapToLong(Map.Entry::getValue)
                .sum();
        long missing = bytes(member -> true) + ahead + bytes - capacity;
        if (missing <= 0) {
            adopt(id, bytes, evict);
            return true;
        }
        evict(missing - bytes(member -> member.leaving), now);
        return false;
    }

    /** Reserves memory without checking the limit, for a VM that is already running. */
    public synchronized void adopt(String id, long bytes, Runnable evict) {
        waiting.remove(id);
        awake.put(id, new Member(bytes, evict));
    }

    private void evict(long bytes, Instant now) {
        Iterator<Member> idle = awake.values().stream()
                .filter(member -> !member.leaving && !member.idleSince.isAfter(now.minus(MIN_IDLE)))
                .sorted(Comparator.comparing(member -> member.idleSince))
                .iterator();
        for (long freed = 0; freed < bytes && idle.hasNext(); ) {
            Member member = idle.next();
            member.leaving = true;
            member.evict.run();
            freed += member.bytes;
        }
    }

    private long bytes(Predicate<Member> which) {
        return awake.values().stream()
                .filter(which)
                .mapToLong(member -> member.bytes)
                .sum();
    }

    /** Records that an instance stays awake for now, and when it was last active. */
    public synchronized void idleSince(String id, Instant since) {
        Member member = awake.get(id);
        if (member != null) {
            member.idleSince = since;
            member.leaving = false;
        }
    }

    public synchronized void leave(String id) {
        awake.remove(id);
        waiting.remove(id);
    }
}
