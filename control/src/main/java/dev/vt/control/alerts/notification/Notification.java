package dev.vt.control.alerts.notification;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.alerts.channel.Attempt;
import dev.vt.control.alerts.sender.Message;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.eventlog.AggregateKey;
import dev.vt.kernel.Json;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A row of the view {@code alert_notifications}. */
record Notification(
        AggregateRow row,
        String channelId,
        String channelName,
        @Nullable String alertId,
        Message.Kind kind,
        String summary,
        Status status,
        List<Attempt> attempts,
        @Nullable Instant retryAt)
        implements Resource {
    private static final AggregateTable TABLE = AggregateTable.of(
                    "alert_notifications",
                    "channel_id text COLLATE \"C\" NOT NULL",
                    "channel_name text NOT NULL",
                    "alert_id text COLLATE \"C\"",
                    "kind text NOT NULL",
                    "summary text NOT NULL",
                    "status text COLLATE \"C\" NOT NULL",
                    "attempts text NOT NULL",
                    "retry_at timestamptz")
            .indexedBy("status")
            .indexedBy("alert_id")
            .indexedBy("org_id");

    static final ResourceType<Notification> TYPE =
            new ResourceType<>("alert_notification", "antf", Scope.ORG, TABLE, Notification::of, Response.class);

    /** The wait after each failed attempt. They add up to about eleven hours. */
    private static final List<Duration> BACKOFF = List.of(
            Duration.ofSeconds(10),
            Duration.ofSeconds(30),
            Duration.ofMinutes(1),
            Duration.ofMinutes(5),
            Duration.ofMinutes(15),
            Duration.ofHours(1),
            Duration.ofHours(3),
            Duration.ofHours(7));

    enum Status {
        PENDING,
        DELIVERED,
        FAILED
    }

    @Ref("AlertNotification")
    record Response(
            @JsonUnwrapped AggregateRow row,
            String channelId,
            String channelName,
            @Doc("Absent for a test.") @Nullable String alertId,
            Message.Kind kind,
            String summary,
            Status status,
            @Doc("The oldest comes first.") List<Attempt> attempts,

            @Doc("The time of the next attempt, after a failed one.") @Nullable
            Instant retryAt) {}

    /** The column {@code attempts} has one JSON object per line, so that the projection can append to it. */
    static Notification of(ResultSet row) throws SQLException {
        return new Notification(
                AggregateRow.of(row),
                row.getString("channel_id"),
                row.getString("channel_name"),
                row.getString("alert_id"),
                JsonColumns.constant(row, "kind", Message.Kind.class),
                row.getString("summary"),
                JsonColumns.constant(row, "status", Status.class),
                row.getString("attempts")
                        .lines()
                        .map(line -> RecordJson.read(Json.parse(line), Attempt.class))
                        .toList(),
                AggregateRow.nullableInstant(row, "retry_at"));
    }

    /** Returns the event for a further attempt, with the time of the retry if one remains. */
    NotificationEvent.Attempted after(Attempt attempt) {
        boolean retry = attempt.error() != null && attempts.size() < BACKOFF.size();
        return new NotificationEvent.Attempted(attempt, retry ? attempt.at().plus(BACKOFF.get(attempts.size())) : null);
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    @Override
    public String name() {
        return summary;
    }

    @Override
    public Response response() {
        return new Response(row, channelId, channelName, alertId, kind, summary, status, attempts, retryAt);
    }
}
