package dev.vt.control.cluster.event;

import dev.vt.control.cluster.config.section.LimitsSection;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.iam.auth.ResourceDirectory;
import dev.vt.eventlog.EventReader;
import java.util.List;
import java.util.function.Supplier;

/** Registers the endpoints that read the event log. */
public final class EventFeature implements Feature {
    private final EventHandlers handlers;

    public EventFeature(EventReader events, ResourceDirectory directory, Supplier<LimitsSection> limits) {
        this.handlers = new EventHandlers(events, directory, limits);
    }

    /** Returns the number of open event streams. */
    public int openStreams() {
        return handlers.openStreams();
    }

    /** Returns the cursor of the stream that is furthest behind, or {@link Long#MAX_VALUE} if none is open. */
    public long slowestCursor() {
        return handlers.slowestCursor();
    }

    @Override
    public String name() {
        return "event";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }
}
