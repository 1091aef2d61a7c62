package dev.vt.control.postgres.lifecycle;

import dev.vt.control.framework.resource.Draft;
import java.util.function.Predicate;

/** The resources of other domains that name a database. */
@FunctionalInterface
public interface DatabaseReferences {
    /** Adds to the draft that the references of the selected apps name another database. */
    void move(Draft draft, String fromId, String toId, Predicate<String> appIds);
}
