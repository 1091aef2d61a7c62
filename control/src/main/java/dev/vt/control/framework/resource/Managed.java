package dev.vt.control.framework.resource;

import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;

/** Marks the resources that a database has created for itself, so that the endpoints for their types refuse to change them. */
public final class Managed {
    private static final String SCOPE = "managed";

    private Managed() {}

    /** The mark lasts until the database is deleted. */
    public static void mark(Draft draft, String resourceId, AggregateKey database) {
        draft.require(new Precondition.Claim(SCOPE, resourceId, database));
    }

    /** Fails with {@code invalid_state} if the resource is marked. */
    public static void requireUnmanaged(Draft draft, AggregateKey resource) {
        Problem managed = Problem.of(
                        ErrorCode.INVALID_STATE,
                        "this " + Scope.label(resource.type())
                                + " runs a managed PostgreSQL database; change or delete it with vt postgres")
                .withHint("vt postgres list");
        draft.require(new Precondition.Claim(SCOPE, resource.id(), resource), managed)
                .require(new Precondition.Release(SCOPE, resource.id(), resource));
    }
}
