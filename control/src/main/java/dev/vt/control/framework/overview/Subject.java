package dev.vt.control.framework.overview;

import dev.vt.eventlog.Owner;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The resource that a problem or an operation concerns.
 *
 * @param id null if the resource has none, or is known only by its name
 * @param name empty for an environment, whose name is looked up with those of its parents
 * @param owner decides which members of an org see it
 */
public record Subject(Kind kind, @Nullable String id, String name, Owner owner) {
    public static final Subject CLUSTER = new Subject(Kind.CLUSTER, null, "", Owner.NONE);

    /** The type of the resource. */
    public enum Kind {
        CLUSTER,
        REGION,
        SERVER,
        NODE,
        EDGE,
        POOL,
        DISK,
        VM,
        TEMPLATE,
        ENV,
        VOLUME,
        ALERT_CHANNEL,
        BUDGET,
        DATABASE,
        SITE_HOST,
        SITE_ENV,
        /** Several sites of an org. */
        SITES
    }

    public static Subject inCluster(Kind kind, @Nullable String id, String name) {
        return new Subject(kind, id, name, Owner.NONE);
    }

    /** @param owner the owner of any resource in the environment */
    public static Subject env(Owner owner) {
        return new Subject(Kind.ENV, Objects.requireNonNull(owner.envId()), "", owner);
    }
}
