package dev.vt.control.framework.resource;

import org.jspecify.annotations.Nullable;

/**
 * One line of a receipt or plan.
 *
 * @param op {@code create}, {@code update}, {@code delete} or {@code same}
 * @param kind the resource type, for example {@code app}
 * @param id the resource's id, or null if it has none yet
 * @param summary a short description for users; never the value of a variable or secret
 */
public record Change(String op, String kind, @Nullable String id, String name, String summary, boolean destructive) {
    public static Change create(String kind, String id, String name) {
        return new Change("create", kind, id, name, "created", false);
    }

    public static Change update(String kind, String id, String name, String summary) {
        return new Change("update", kind, id, name, summary, false);
    }

    public static Change delete(String kind, String id, String name) {
        return new Change("delete", kind, id, name, "deleted", true);
    }
}
