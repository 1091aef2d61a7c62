package dev.vt.control.alerts.alert;

import dev.vt.control.framework.resource.Draft;
import dev.vt.eventlog.Owner;
import java.util.List;

/** Queues notifications in the batch that changes an alert, so that both are committed or neither is. */
public interface Outbox {
    /** What happened to an alert. */
    enum News {
        OPENED,
        /** It has a further problem, or is more severe. */
        WORSENED,
        /** Some of its problems have ended, or it is less severe. */
        IMPROVED,
        RESOLVED
    }

    /**
     * An alert as it is once the batch is applied.
     *
     * @param summary what a message about it reports
     */
    record Entry(String alertId, Owner audience, AlertContent content, String summary) {
        Entry(String alertId, Owner audience, AlertContent content) {
            this(alertId, audience, content, content.summary());
        }
    }

    void queue(Draft draft, Entry alert, News news);

    /** Returns those of the open alerts that a channel wants and has not been sent, for example because it is new. */
    List<Entry> unannounced(List<Entry> open);

    /** Queues an open alert for the channels that have not been sent it. */
    void announce(Draft draft, Entry alert);
}
