package dev.vt.control.apps.secret;

import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides the events or the refusal for a secret bundle command. Pure. */
final class SecretDecider {
    static final String FORMAT = "platform_env_v1";
    static final String CONFIRM_NONE = "confirm_none";

    private SecretDecider() {}

    /**
     * @param newVersionId the id to use if the command creates a version
     * @param changedKeys the variables in which that version differs from the current one; null if they are not recorded
     */
    static Decision<SecretEvent> decide(
            SecretState state, SecretCommand command, String newVersionId, @Nullable List<String> changedKeys) {
        return switch (command) {
            case SecretCommand.Write(String cause, String fingerprint, List<String> keys) ->
                state instanceof SecretState.Current current
                                && current.fingerprint().equals(fingerprint)
                                && !current.cause().equals(CONFIRM_NONE)
                        ? Decision.unchanged()
                        : version(state, newVersionId, cause, fingerprint, keys, changedKeys);
            case SecretCommand.ConfirmNone(String fingerprint) ->
                switch (state) {
                    case SecretState.Current current
                    when !current.keys().isEmpty() ->
                        Decision.refuse(Problem.of(
                                        ErrorCode.INVALID_STATE,
                                        "the environment has " + current.keys().size() + " variables")
                                .withHint("vt secrets unset " + String.join(" ", current.keys())));
                    case SecretState.Current current when current.cause().equals(CONFIRM_NONE) -> Decision.unchanged();
                    case SecretState.Current current ->
                        version(state, newVersionId, CONFIRM_NONE, fingerprint, List.of(), changedKeys);

                    case SecretState.Absent absent ->
                        version(state, newVersionId, CONFIRM_NONE, fingerprint, List.of(), changedKeys);
                };
        };
    }

    private static Decision<SecretEvent> version(
            SecretState state,
            String versionId,
            String cause,
            String fingerprint,
            List<String> keys,
            @Nullable List<String> changedKeys) {
        List<SecretEvent> events = new ArrayList<>();
        int number = switch (state) {
            case SecretState.Absent absent -> {
                events.add(new SecretEvent.Created(FORMAT));
                yield 1;
            }

            case SecretState.Current current -> current.number() + 1;
        };
        events.add(new SecretEvent.VersionSet(versionId, number, cause, fingerprint, keys, changedKeys));
        return Decision.accept(events);
    }
}
