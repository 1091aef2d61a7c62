package dev.vt.control.cluster.membership;

import dev.vt.eventlog.EventSchemas;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Set;

/**
 * What servers of different programs can read of each other's log (S25). The events of a closed level are listed in
 * {@code closed-levels.json}; whatever is not there belongs to the newest level by itself, and is written only once every server runs
 * a program that knows it. A release closes its level: it adds its events to the list and their level to {@code $levels} of their schema file, and the next program has the next level.
 */
public final class FeatureLevels {
    /** Of this program. */
    public static final int SUPPORTED = 4;

    private FeatureLevels() {}

    /** Events that every program understands whose level is below {@link #SUPPORTED}, as {@code type@version}. */
    static Set<String> closed() {
        try (InputStream in = FeatureLevels.class.getResourceAsStream("closed-levels.json")) {
            if (in == null) {
                throw new IllegalStateException("closed-levels.json is not in the program");
            }
            Set<String> events = new HashSet<>();
            Json.parse(in.readAllBytes()).required("events").forEach(event -> events.add(event.textValue()));
            return events;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read closed-levels.json", e);
        }
    }

    /** Gives events of the open level theirs. */
    public static EventSchemas.Builder applied(EventSchemas.Builder events) {
        return events.openLevel(SUPPORTED, closed());
    }
}
