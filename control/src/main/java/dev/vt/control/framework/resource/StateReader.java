package dev.vt.control.framework.resource;

import dev.vt.control.framework.http.ReadBarrier;
import dev.vt.eventlog.SideRecord;
import dev.vt.eventlog.StoredEvent;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;

/** Read access to this server's state, for handlers and reconcilers. Thread-safe. */
public interface StateReader extends ReadBarrier {
    /** Runs queries over the live views in one read-only transaction. */
    <T> T read(Function<Handle, T> query);

    /** Returns a side record. An expired one can remain for days after a clock jump; see {@link SideRecord#isExpiredAt}. */
    Optional<SideRecord> side(String kind, String key);

    /** Returns at most {@code limit} events after {@code afterEventId}, in order. */
    List<StoredEvent> events(long afterEventId, int limit);
}
