package dev.vt.control.iam.user;

import dev.vt.control.framework.http.Refusals;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides user commands: at least one enabled operator must remain. Pure. */
final class UserDecider {
    private UserDecider() {}

    /** @param otherOperator whether another enabled operator exists */
    static Decision<UserEvent> decide(UserState state, UserCommand command, boolean otherOperator) {
        return switch (state) {
            case UserState.Absent() -> create(command);
            case UserState.Active(UserState.Profile profile) -> active(profile, command, otherOperator);
            case UserState.Disabled(UserState.Profile profile) -> disabled(profile, command);
        };
    }

    private static Decision<UserEvent> create(UserCommand command) {
        return command instanceof UserCommand.Create(var email, var displayName, var operator)
                ? Decision.accept(
                        new UserEvent.Created(email, displayName.isEmpty() ? null : displayName, operator, "operator"))
                : Decision.refuse(Refusals.notFound().problem());
    }

    private static Decision<UserEvent> active(UserState.Profile profile, UserCommand command, boolean otherOperator) {
        boolean last = profile.operator() && !otherOperator;
        return switch (command) {
            case UserCommand.Create create -> Decision.refuse(ErrorCode.INVALID_STATE, "the user already exists");
            case UserCommand.Update update -> update(profile, update);
            case UserCommand.Invite(var expiresAt) ->
                Decision.accept(new UserEvent.Invited(profile.email(), expiresAt.toString()));
            case UserCommand.SetOperator(boolean operator) -> {
                if (operator == profile.operator()) {
                    yield Decision.unchanged();
                }
                yield last ? lastOperator() : Decision.accept(new UserEvent.OperatorSet(operator));
            }
            case UserCommand.Disable(String reason) ->
                last ? lastOperator() : Decision.accept(new UserEvent.Disabled(reason));
            case UserCommand.Enable() -> Decision.unchanged();
            case UserCommand.Recover(String credentialId) -> recover(profile, false, credentialId);
        };
    }

    private static Decision<UserEvent> disabled(UserState.Profile profile, UserCommand command) {
        return switch (command) {
            case UserCommand.Create create -> Decision.refuse(ErrorCode.INVALID_STATE, "the user already exists");
            case UserCommand.Update update -> update(profile, update);
            case UserCommand.Invite invite -> Decision.refuse(ErrorCode.INVALID_STATE, "the user is disabled");
            case UserCommand.SetOperator(boolean operator) ->
                operator == profile.operator()
                        ? Decision.unchanged()
                        : Decision.accept(new UserEvent.OperatorSet(operator));
            case UserCommand.Disable disable -> Decision.unchanged();
            case UserCommand.Enable() -> Decision.accept(new UserEvent.Enabled(null));
            case UserCommand.Recover(String credentialId) -> recover(profile, true, credentialId);
        };
    }

    private static Decision<UserEvent> recover(UserState.Profile profile, boolean disabled, String credentialId) {
        List<UserEvent> events = new ArrayList<>();
        if (disabled) {
            events.add(new UserEvent.Enabled(null));
        }
        if (!profile.operator()) {
            events.add(new UserEvent.OperatorSet(true));
        }
        events.add(new UserEvent.CredentialChanged("recovery", credentialId));
        return new Decision.Accepted<>(events);
    }

    private static Decision<UserEvent> update(UserState.Profile profile, UserCommand.Update wanted) {
        String email = changed(profile.email(), wanted.email());
        String displayName = changed(profile.displayName(), wanted.displayName());
        return email == null && displayName == null
                ? Decision.unchanged()
                : Decision.accept(new UserEvent.Updated(email, displayName));
    }

    private static @Nullable String changed(String old, String wanted) {
        return old.equals(wanted) ? null : wanted;
    }

    private static Decision<UserEvent> lastOperator() {
        return Decision.refuse(ErrorCode.LAST_OPERATOR, "the cluster must have at least one enabled operator");
    }
}
