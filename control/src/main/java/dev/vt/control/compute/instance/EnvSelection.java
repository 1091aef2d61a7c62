package dev.vt.control.compute.instance;

import java.util.Set;
import org.jdbi.v3.core.statement.Query;

/** The environments that a query reads: all of the cluster, or those in {@code ids}. */
public record EnvSelection(boolean all, Set<String> ids) {
    public static final EnvSelection ALL = new EnvSelection(true, Set.of());

    public EnvSelection {
        ids = Set.copyOf(ids);
    }

    public static EnvSelection of(Set<String> ids) {
        return new EnvSelection(false, ids);
    }

    /** Binds the parameters of the condition {@code (:all OR env_id = ANY(:envs))}. */
    public Query bind(Query query) {
        return query.bind("all", all).bindArray("envs", String.class, ids);
    }
}
