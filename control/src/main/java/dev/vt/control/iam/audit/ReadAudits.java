package dev.vt.control.iam.audit;

import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;

/** Audits sensitive reads before they are served. A read that cannot be audited is refused. Thread-safe. */
public final class ReadAudits {
    private final SystemMutations mutations;

    public ReadAudits(SystemMutations mutations) {
        this.mutations = mutations;
    }

    /** @throws ProblemException if the record cannot be appended */
    public void record(Call call, String action, String resource) {
        SystemMutations.Outcome outcome =
                mutations.run(call.caller().actor(), draft -> Audit.allowed(draft, call, action, resource));
        if (outcome instanceof SystemMutations.Outcome.Refused(Problem problem)) {
            throw new ProblemException(problem);
        }
    }
}
