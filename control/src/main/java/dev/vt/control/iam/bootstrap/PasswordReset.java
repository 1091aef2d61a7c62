package dev.vt.control.iam.bootstrap;

import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.user.Emails;
import dev.vt.control.iam.user.Invitations;
import dev.vt.control.iam.user.User;
import dev.vt.control.iam.user.Users;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges a {@link RecoveryCode} for an invitation, with which an existing operator chooses a new password. The old
 * password and the authenticator are replaced together when it is accepted, so the account is never left with the old
 * password alone. It works on a follower too, because the code is a file of one server. Thread-safe.
 */
public final class PasswordReset {
    static final String ACTION = "bootstrap.reset_password";

    /** The request body. */
    record Body(@Nullable String code, @Nullable String email) {
        @Override
        public String toString() {
            return "Body[redacted]";
        }
    }

    private final SystemMutations mutations;
    private final Users users;
    private final Invitations invitations;
    private final Recovery recovery;

    public PasswordReset(SystemMutations mutations, Users users, Invitations invitations, Recovery recovery) {
        this.mutations = mutations;
        this.users = users;
        this.invitations = invitations;
        this.recovery = recovery;
    }

    Reply run(Call call) {
        Body body = call.body(Body.class);
        String code = Objects.requireNonNullElse(body.code(), "");
        recovery.requireCode(call, code, ACTION);
        AtomicReference<String> invitation = new AtomicReference<>("");
        SystemMutations.Outcome outcome = mutations.onAnyServer("recovery", draft -> {
            User operator = operator(Emails.normal(body.email()));
            Recovery.spend(draft, code);
            invitation.set(invitations.issueForRecovery(draft, operator));
            Audit.allowed(draft, call, ACTION, operator.id());
        });
        if (outcome instanceof SystemMutations.Outcome.Refused(Problem problem)) {
            throw new ProblemException(problem);
        }
        recovery.consumeCode();
        return Reply.ok(Json.object().put("secret", invitation.get()));
    }

    /** The caller owns the data directory, so the refusal may name the operators. */
    private User operator(String email) {
        return users.byEmail(email)
                .filter(user -> user.operator() && !user.disabled())
                .orElseThrow(() -> new ProblemException(
                        Problem.of(ErrorCode.NOT_FOUND, "no enabled operator has this email address")
                                .withHint("use one of: " + String.join(", ", users.operatorEmails()))));
    }
}
