package dev.vt.control.compute.log;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.LogQuery;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the log of one instance from its node, in order and without skipping records. Used by one thread. */
public final class InstanceLog implements AutoCloseable {
    private static final Pattern POSITION = Pattern.compile("[a-z0-9_]{1,64}:[0-9]{1,18}");

    /** A node that has not answered the query within this time has probably lost it with its connection. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);

    public sealed interface Next {
        /** @param position where a later read resumes after this record */
        record Entry(ObjectNode record, String position) implements Next {}

        record Idle() implements Next {}

        /** @param complete false: more may be stored, so open the log again at the last position */
        record End(boolean complete) implements Next {}
    }

    private final LogQueries queries;
    private final @Nullable NodeLog node;
    private final boolean follow;
    private final Clock clock;
    private Instant lastAnswer;

    private InstanceLog(LogQueries queries, @Nullable NodeLog node, boolean follow, Clock clock) {
        this.queries = queries;
        this.node = node;
        this.follow = follow;
        this.clock = clock;
        this.lastAnswer = clock.instant();
    }

    /** @param after the position of the last record that was read; null: from the start */
    public static InstanceLog open(
            LogQueries queries, String nodeId, String instanceId, @Nullable String after, boolean follow, Clock clock) {
        Map<String, String> positions = after == null ? Map.of() : Map.of(instanceId, after);
        LogQuery query = new LogQuery(List.of(instanceId), null, null, null, null, null, positions, follow);
        return new InstanceLog(
                queries, queries.hasCapacity() ? queries.open(nodeId, query).orElse(null) : null, follow, clock);
    }

    public static boolean isPosition(String text) {
        return POSITION.matcher(text).matches();
    }

    public Next next(Duration limit) throws InterruptedException {
        if (node == null) {
            return new Next.End(false);
        }
        NodeLog.Item item = node.next(limit);
        if (item == null) {
            boolean answerDue = !follow || !node.attached();
            return answerDue && lastAnswer.plus(ANSWER_LIMIT).isBefore(clock.instant())
                    ? new Next.End(false)
                    : new Next.Idle();
        }
        lastAnswer = clock.instant();
        return switch (item) {
            case NodeLog.Item.Line(ObjectNode record) -> entry(record);
            case NodeLog.Item.Head() -> follow ? new Next.Idle() : new Next.End(true);
            case NodeLog.Item.KeepAlive() -> new Next.Idle();
            case NodeLog.Item.End() -> new Next.End(false);
        };
    }

    private static Next entry(ObjectNode record) {
        // A node lets a slow follower skip ahead. The records are still stored, and a new query returns them.
        if (record.path("reason").asText().equals("slow_reader")) {
            return new Next.End(false);
        }
        long last = record.path("seq").asLong(record.path("to_seq").asLong());
        return new Next.Entry(record, record.path("boot_id").asText() + ":" + last);
    }

    @Override
    public void close() {
        if (node != null) {
            queries.forget(node);
        }
    }
}
