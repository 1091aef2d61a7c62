package dev.vt.eventlog.store;

import dev.vt.eventlog.ApplyHaltedException;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import java.util.List;
import org.jdbi.v3.core.Handle;

/** Runs events of the log through projections, into whatever schema the handle's search path names first. */
final class Replay {
    static final int PAGE = 500;

    private final EventSchemas schemas;
    private final List<Projection> projections;

    Replay(EventSchemas schemas, List<Projection> projections) {
        this.schemas = schemas;
        this.projections = projections;
    }

    static void createTables(Handle tx, List<Projection> projections) {
        Ddl.run(tx, projections.stream().flatMap(each -> each.ddl().stream()).toList());
    }

    /** A source of events. */
    interface Pages {
        /** Returns the next events in order. It may exceed the limit; an empty list means that there are no more. */
        List<StoredEvent> after(Handle tx, long eventId, int limit);
    }

    /** Applies all events after {@code after} up to {@code last}, each through every projection in order. */
    void run(Handle tx, long after, long last) {
        run(tx, after, last, Long.MAX_VALUE, EventCopy::page);
    }

    /**
     * Like {@link #run(Handle, long, long)}, but stops after the page that reaches {@code maxEvents}. The limit counts
     * events and not ids, because each recovery leaves a gap in the ids.
     *
     * @return the id up to which all events are applied
     */
    long run(Handle tx, long after, long last, long maxEvents, Pages pages) {
        long done = after;
        for (long applied = 0; done < last && applied < maxEvents; ) {
            List<StoredEvent> page = pages.after(tx, done, (int) Math.min(PAGE, last - done));
            if (page.isEmpty()) {
                return last;
            }
            for (StoredEvent event : page) {
                if (event.eventId() > last) {
                    return last;
                }
                apply(tx, event);
                done = event.eventId();
            }
            applied += page.size();
        }
        return done;
    }

    /** One event through every projection that wants it. */
    void apply(Handle tx, StoredEvent event) {
        if (!schemas.knows(event.type(), event.version())) {
            throw new ApplyHaltedException("unknown event " + event.type() + "@" + event.version() + " with id "
                    + event.eventId() + ": it was written by a newer version");
        }
        StoredEvent lifted = schemas.lift(event);
        for (Projection projection : projections) {
            if (projection.handles(event.type())) {
                ViewWrites.of(tx).project(projection, lifted);
            }
        }
    }
}
