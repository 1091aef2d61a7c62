package dev.vt.control.sites.tools;

import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;

/** Records access to an environment in the audit log. Unlike a mutation, it is recorded again when a request repeats its idempotency key. */
record AuditedAccess(SiteEnvs envs, SystemMutations system) {
    /** Returns the environment in the path, once the record is committed. */
    SiteEnv open(Call call) {
        return open(call, "");
    }

    /** @param detail is appended to the environment's id in the record */
    SiteEnv open(Call call, String detail) {
        SiteEnv env = envs.require(call);
        if (!env.installed()) {
            throw new ProblemException(
                    Problem.of(ErrorCode.INVALID_STATE, "WordPress is not installed in " + env.label() + " yet")
                            .withHint("vt sites jobs list --site " + env.siteName()));
        }
        if (system.run(
                        call.caller().actor(),
                        draft -> Audit.allowed(draft, call, call.endpoint().operation(), env.id() + detail))
                instanceof SystemMutations.Outcome.Refused(Problem problem)) {
            throw new ProblemException(problem);
        }
        return env;
    }
}
