package dev.vt.control.cluster.membership;

import dev.vt.eventlog.EventSchemas;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Set;

/**
 * Feature levels, which let servers of different versions share a log. The events of released (closed) levels are
 * listed in {@code closed-levels.json}. Any other event belongs to the newest level, and is written only once all
 * servers support that level.
 *
 * <p>A release closes its level by adding its events to that list, and their level to {@code $levels} in their schema
 * file. The next version then uses the next level.
 */
public final class FeatureLevels {
    /** The feature level of this version. */
    public static final int SUPPORTED = 6;

    private FeatureLevels() {}

    /** Returns the events of all closed levels, as {@code type@version}. */
    static Set<String> closed() {
        try (InputStream in = FeatureLevels.class.getResourceAsStream("closed-levels.json")) {
            if (in == null) {
                throw new IllegalStateException("the resource closed-levels.json is missing");
            }
            Set<String> events = new HashSet<>();
            Json.parse(in.readAllBytes()).required("events").forEach(event -> events.add(event.textValue()));
            return events;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read closed-levels.json", e);
        }
    }

    /** Assigns {@link #SUPPORTED} to every event that is not in a closed level. */
    public static EventSchemas.Builder applied(EventSchemas.Builder events) {
        return events.openLevel(SUPPORTED, closed());
    }
}
