package dev.vt.control.compute.exec;

import dev.vt.control.apps.env.Protection;
import dev.vt.control.framework.http.AccessWatch;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.http.ClusterRole;
import dev.vt.control.framework.http.Location;
import dev.vt.control.iam.auth.TokenAuthenticator;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/** Checks that the holder of a session would still be granted it. Thread-safe. */
final class ExecPermissions {
    static final String SCOPE = "exec:write";

    /** For commands in VMs, which belong to no org. */
    static final String VM_SCOPE = "vms:write";

    private final TokenAuthenticator callers;
    private final BiPredicate<String, String> envProtected;
    private final ClusterRole role;

    ExecPermissions(TokenAuthenticator callers, BiPredicate<String, String> envProtected, ClusterRole role) {
        this.callers = callers;
        this.envProtected = envProtected;
        this.role = role;
    }

    AccessWatch watch(ExecRequest.Holder holder, Consumer<ErrorCode> onLoss) {
        return AccessWatch.start(role, () -> require(holder), onLoss);
    }

    /**
     * The expiry of a short-lived access token is no loss of access, because its holder can renew it; the expiry of the
     * sign-in or personal token behind it is.
     *
     * @throws ProblemException the refusal
     */
    void require(ExecRequest.Holder holder) {
        Caller now = callers.holder(new Actor(holder.type(), holder.id()), holder.tokenId(), holder.scopes());
        String org = holder.orgId();
        String env = holder.envId();
        if (org == null) {
            require(now.mayOperate(VM_SCOPE), ErrorCode.FORBIDDEN);
            return;
        }
        Optional<Owner> owner = callers.withinBinding(now, env == null ? org : env);
        require(now.belongsTo(org) && owner.isPresent(), ErrorCode.NOT_FOUND);
        require(!now.barred().containsKey(org), ErrorCode.POLICY_VIOLATION);
        require(now.may(SCOPE, Location.of(owner.orElseThrow())), ErrorCode.INSUFFICIENT_SCOPE);
        require(
                env == null || !envProtected.test(org, env) || Protection.mayChange(now, owner.orElseThrow()),
                ErrorCode.PROTECTED_ENV);
    }

    private static void require(boolean allowed, ErrorCode otherwise) {
        if (!allowed) {
            throw new ProblemException(Problem.of(otherwise, "the session is no longer permitted"));
        }
    }
}
