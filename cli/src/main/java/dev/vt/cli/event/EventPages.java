package dev.vt.cli.event;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads pages of events by cursor. The server returns them oldest first. */
public final class EventPages {
    private static final int PAGE = 1000;
    /** The page size that every value of {@code limits.event_page_items} allows. */
    private static final int SMALL_PAGE = 100;

    private static final Map<String, String> TYPES = Map.ofEntries(
            Map.entry("org", "org"),
            Map.entry("prj", "project"),
            Map.entry("app", "app"),
            Map.entry("env", "env"),
            Map.entry("rel", "release"),
            Map.entry("dep", "deploy"),
            Map.entry("rt", "route"),
            Map.entry("sb", "secret_bundle"),
            Map.entry("vol", "volume"),
            Map.entry("att", "attachment"),
            Map.entry("snap", "snapshot"),
            Map.entry("bak", "backup"),
            Map.entry("rst", "restore"),
            Map.entry("mov", "volume_move"),
            Map.entry("inst", "instance"),
            Map.entry("task", "task"),
            Map.entry("exec", "exec_session"),
            Map.entry("node", "node"),
            Map.entry("edge", "edge"),
            Map.entry("etk", "enrollment_token"),
            Map.entry("tok", "token"),
            Map.entry("usr", "user"),
            Map.entry("vm", "vm"),
            Map.entry("disk", "disk"),
            Map.entry("net", "network"));

    private record PageEnd(boolean cutShort) {}

    private EventPages() {}

    /** Returns whether the resource with this ID has its own event history. */
    public static boolean isAggregate(String id) {
        return TYPES.containsKey(prefix(id));
    }

    private static String prefix(String id) {
        return id.substring(0, Math.max(0, id.indexOf('_')));
    }

    /** The query parameters that select one aggregate by its id. */
    public static List<String> ofAggregate(String id) {
        String type = TYPES.get(prefix(id));
        if (type == null) {
            throw new CliException(CliError.usage(
                    "invalid_argument", "'" + id + "' is not a resource ID", "use an ID such as inst_…"));
        }
        return List.of("aggregate_type", type, "aggregate_id", id);
    }

    /** The newest {@code count} matching events, oldest of them first. */
    public static List<Doc> newest(Session session, String base, List<String> query, int count) {
        return read(session, base, query, null, count, "");
    }

    /**
     * @param after return the first events after this ID; null for the newest events
     * @param since return only events at or after this RFC 3339 time; empty for all
     */
    static List<Doc> read(
            Session session, String base, List<String> query, @Nullable Long after, int count, String since) {
        Deque<Doc> last = new ArrayDeque<>();
        long cursor = after == null ? 0 : after;
        int size = PAGE;
        while (true) {
            Doc page;
            try {
                page = page(session, base, query, cursor, size);
            } catch (CliException e) {
                if (size == SMALL_PAGE || !isPageTooLarge(e.error())) {
                    throw e;
                }
                size = SMALL_PAGE;
                continue;
            }
            List<Doc> items = page.list("items");
            for (Doc event : items) {
                if (since.isEmpty() || !isBefore(event.str("occurred_at"), since)) {
                    last.addLast(event);
                }
                if (last.size() > count) {
                    if (after != null) {
                        last.removeLast();
                        return new ArrayList<>(last);
                    }
                    last.removeFirst();
                }
            }
            cursor = Math.max(cursor, page.number("next_after_event_id"));
            if (items.size() < size && !page.as(PageEnd.class).cutShort()) {
                return new ArrayList<>(last);
            }
        }
    }

    private static boolean isPageTooLarge(CliError error) {
        return error.details().list("errors").stream()
                .anyMatch(field -> field.str("path").equals("limit"));
    }

    private static boolean isBefore(String time, String limit) {
        try {
            return Instant.parse(time).isBefore(Instant.parse(limit));
        } catch (DateTimeParseException e) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    "'" + limit + "' is not a valid time",
                    "use a duration such as 10m, or a time such as 2030-01-02T03:04:05Z"));
        }
    }

    private static Doc page(Session session, String base, List<String> query, long after, int size) {
        List<String> parameters = new ArrayList<>(query);
        parameters.addAll(List.of("limit", Integer.toString(size), "after_event_id", Long.toString(after)));
        return session.api().get(ApiClient.path(base, parameters.toArray(String[]::new)), "reading events");
    }
}
