package dev.vt.control.cluster.event;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.cluster.config.section.LimitsSection;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Location;
import dev.vt.control.framework.http.Reach;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.StreamSlots;
import dev.vt.control.iam.auth.ResourceDirectory;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.EventFilter;
import dev.vt.eventlog.EventJson;
import dev.vt.eventlog.EventReader;
import dev.vt.eventlog.StoredEvent;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The HTTP endpoints that list and stream events. */
final class EventHandlers {
    private static final Set<String> FILTERS =
            Set.of("type", "project_id", "app_id", "env_id", "aggregate_type", "aggregate_id", "after_event_id");
    private static final int DEFAULT_LIMIT = 100;

    /** How many events one request may skip because they are outside the grants of its caller. */
    private static final int MAX_HIDDEN = 20_000;

    /** How long to wait for this server to catch up with a cursor that the client got from another server. */
    private static final Duration AHEAD_WAIT = Duration.ofSeconds(10);

    private final EventReader events;
    private final ResourceDirectory directory;
    private final Supplier<LimitsSection> limits;
    private final StreamSlots slots;
    private final Set<EventTail> tails = ConcurrentHashMap.newKeySet();

    EventHandlers(EventReader events, ResourceDirectory directory, Supplier<LimitsSection> limits) {
        this.events = events;
        this.directory = directory;
        this.limits = limits;
        this.slots = new StreamSlots("event streams", () -> limits.get().eventStreamsPerOrg());
    }

    List<Endpoint> endpoints() {
        Set<String> pageParameters = new TreeSet<>(FILTERS);
        pageParameters.add("limit");
        Access org = Access.org("events:read");
        Access cluster = Access.operator("cluster:read");
        return List.of(
                Endpoint.get("events.list", "/v1/orgs/{org_id}/events", org, call -> page(call, orgOf(call)))
                        .withParameters(pageParameters),
                Endpoint.get("events.stream", "/v1/orgs/{org_id}/events/stream", org, call -> stream(call, orgOf(call)))
                        .withParameters(FILTERS),
                Endpoint.get("cluster.events.list", "/v1/cluster/events", cluster, call -> page(call, null))
                        .withParameters(pageParameters),
                Endpoint.get("cluster.events.stream", "/v1/cluster/events/stream", cluster, call -> stream(call, null))
                        .withParameters(FILTERS));
    }

    private static String orgOf(Call call) {
        return call.org().orgId();
    }

    private Reply page(Call call, @Nullable String orgId) {
        int limit = (int) call.number("limit", DEFAULT_LIMIT, 1, limits.get().eventPageItems());
        long after = call.number("after_event_id", 0, 0, Long.MAX_VALUE);
        waitForCursor(after);
        VisiblePage page = read(after, limit, filter(call, orgId), visible(call, orgId));
        ObjectNode body = Json.object();
        ArrayNode items = body.putArray("items");
        page.events().forEach(event -> items.add(EventJson.write(event)));
        body.put("next_after_event_id", Math.max(after, page.scannedTo()));
        if (page.cutShort()) {
            body.put("cut_short", true);
        }
        return Reply.ok(body);
    }

    private record VisiblePage(List<StoredEvent> events, long scannedTo, boolean cutShort) {}

    /** Continues past hidden events, because clients take a short page for the end of the log. */
    private VisiblePage read(long after, int limit, EventFilter filter, Predicate<StoredEvent> visible) {
        List<StoredEvent> found = new ArrayList<>();
        long cursor = after;
        int hidden = 0;
        boolean more = true;
        while (more && hidden < MAX_HIDDEN) {
            int size = hidden == 0 ? limit : Math.max(limit, DEFAULT_LIMIT);
            EventReader.Page page = events.read(cursor, size, filter);
            for (StoredEvent event : page.events()) {
                if (!visible.test(event)) {
                    hidden++;
                    continue;
                }
                found.add(event);
                if (found.size() == limit) {
                    return new VisiblePage(found, event.eventId(), false);
                }
            }
            cursor = page.scannedTo();
            more = page.events().size() == size;
        }
        return new VisiblePage(found, cursor, more);
    }

    private Predicate<StoredEvent> visible(Call call, @Nullable String orgId) {
        if (orgId == null || call.org().reach().isWholeOrg()) {
            return _ -> true;
        }
        Reach reach = call.org().reach();
        boolean hasSites = reach.parts().stream().anyMatch(part -> part.siteId() != null);
        return event -> {
            String id = event.aggregate().id();
            return reach.containsOrHasParent(
                    id, hasSites ? directory.locate(event.owner(), id) : Location.of(event.owner()));
        };
    }

    private Reply stream(Call call, @Nullable String orgId) {
        long after = startOf(call);
        waitForCursor(after);
        EventFilter filter = filter(call, orgId);
        StreamSlots.Slot slot = slots.take(orgId == null ? "cluster" : orgId);
        EventTail tail = new EventTail(events, filter, visible(call, orgId), after);
        tails.add(tail);
        return new Reply.Stream(tail::run, () -> {
            tails.remove(tail);
            slot.close();
        });
    }

    int openStreams() {
        return tails.size();
    }

    long slowestCursor() {
        return tails.stream().mapToLong(EventTail::cursor).min().orElse(Long.MAX_VALUE);
    }

    /** Returns the cursor from {@code Last-Event-ID}, or else {@code after_event_id}, or else the head of the log. */
    private long startOf(Call call) {
        Optional<String> resumed = call.header("last-event-id");
        if (resumed.isPresent()) {
            try {
                return Math.max(0, Long.parseLong(resumed.get().trim()));
            } catch (NumberFormatException e) {
                throw new ProblemException(Problem.of(ErrorCode.CURSOR_INVALID, "Last-Event-ID is not an event id"));
            }
        }
        return call.number("after_event_id", events.head(), 0, Long.MAX_VALUE);
    }

    private void waitForCursor(long after) {
        try {
            if (after > events.head() && events.awaitBeyond(after - 1, AHEAD_WAIT) < after) {
                throw new ProblemException(
                        Problem.of(ErrorCode.CURSOR_AHEAD, "this server has not reached event " + after));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(Problem.of(ErrorCode.UNAVAILABLE, "the server is stopping"));
        }
    }

    private static EventFilter filter(Call call, @Nullable String orgId) {
        Optional<String> type = call.parameter("aggregate_type");
        Optional<String> id = call.parameter("aggregate_id");
        new Checks()
                .that(type.isPresent() == id.isPresent(), "aggregate_id", "must be given together with aggregate_type")
                .done();
        return new EventFilter(
                orgId,
                call.parameter("project_id").orElse(null),
                call.parameter("app_id").orElse(null),
                call.parameter("env_id").orElse(null),
                type.isPresent() && id.isPresent() ? new AggregateKey(type.get(), id.get()) : null,
                call.parameter("type").orElse(null));
    }
}
