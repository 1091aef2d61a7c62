package dev.vt.control.apps.env;

import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.http.Location;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.Objects;

/**
 * Enforces the rule that sensitive changes to a protected environment require the admin role in addition to the scope.
 */
public final class Protection {
    private Protection() {}

    /**
     * @param what the action, which completes the message "… needs an admin"
     * @throws ProblemException {@code protected_env} if the environment is protected and the caller is neither an admin
     *     of the environment nor a service principal bound to this environment
     */
    public static void requireAdmin(Call call, Env env, String what) {
        if (env.guarded() && !mayChange(call.caller(), env.owner())) {
            throw new ProblemException(Problem.of(
                    ErrorCode.PROTECTED_ENV, env.name() + " is protected: " + what + " needs an admin of the org"));
        }
    }

    /** Returns whether the caller may make sensitive changes to a protected environment. */
    public static boolean mayChange(Caller caller, Owner env) {
        return caller.administers(Location.of(env))
                || (caller.actor().type().equals("service_principal")
                        && Objects.equals(caller.tokenResource(), env.envId()));
    }
}
