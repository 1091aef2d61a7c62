package dev.vt.cli.alert;

import dev.vt.cli.core.Session;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.json.JsonWriter;
import dev.vt.cli.output.Text;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The most recent messages about an alert or to a channel, with their delivery attempts. */
record Notifications(List<Doc> items) {
    private static final int SHOWN = 20;

    record Notification(
            String channelName,
            String kind,
            String summary,
            String status,
            List<Attempt> attempts,
            String retryAt,
            String createdAt) {}

    /** @param error empty if it succeeded */
    record Attempt(String at, String error) {}

    /** @param filter {@code alert_id} or {@code channel_id} */
    static Notifications read(Session session, Audience audience, String filter, String id) {
        String path = ApiClient.path(
                audience.path(session, "alert-notifications"),
                filter,
                id,
                "order",
                "desc",
                "limit",
                Integer.toString(SHOWN));
        return new Notifications(
                session.api().get(path, "listing notifications").list("items"));
    }

    /** Prints a resource as JSON or as its ID, if one of these formats was requested, and otherwise as text. */
    void printWith(Session session, String schema, Doc resource, Runnable text) {
        if (session.globals().isJson()) {
            Map<String, Object> document = new LinkedHashMap<>();
            document.put("schema", schema);
            document.put("item", resource);
            document.put("notifications", items);
            session.out().print(JsonWriter.document(document));
        } else if (session.globals().isIds()) {
            session.out().println(resource.as(Identified.class).id());
        } else {
            text.run();
            session.out().println(items.isEmpty() ? "  notifications: none" : "  recent notifications");
            items.forEach(item -> print(session, item.as(Notification.class)));
        }
    }

    private record Identified(String id) {}

    private static void print(Session session, Notification notification) {
        session.out()
                .println(Text.safe("    " + Text.time(notification.createdAt()) + "  " + notification.status() + "  to "
                        + notification.channelName() + "  "
                        + notification.kind().replace('_', ' ') + ": " + notification.summary()));
        for (Attempt attempt : notification.attempts()) {
            if (!attempt.error().isEmpty() || notification.attempts().size() > 1) {
                session.out()
                        .println("      " + Text.time(attempt.at()) + "  "
                                + (attempt.error().isEmpty() ? "accepted" : Text.safe(attempt.error())));
            }
        }
        if (!notification.retryAt().isEmpty()) {
            session.out().println("      " + Text.time(notification.retryAt()) + "  next attempt");
        }
    }
}
