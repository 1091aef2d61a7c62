package dev.vt.control.framework.http;

import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;

/** Error responses that must be identical on all endpoints. */
public final class Refusals {
    private Refusals() {}

    /**
     * The same error for a resource that does not exist, belongs to another org or is hidden, so that callers cannot
     * probe for ids.
     */
    public static ProblemException notFound() {
        return new ProblemException(
                Problem.of(ErrorCode.NOT_FOUND, "the resource does not exist, or you do not have access to it"));
    }

    /** The error for a deleted resource that the caller is allowed to know about. */
    public static ProblemException deleted() {
        return new ProblemException(deletedProblem());
    }

    public static Problem deletedProblem() {
        return Problem.of(ErrorCode.RESOURCE_DELETED, "the resource was deleted");
    }
}
