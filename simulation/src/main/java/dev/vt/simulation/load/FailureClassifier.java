package dev.vt.simulation.load;

import dev.vt.simulation.history.Outcome;
import java.util.Set;

/** Classifies a failed request as certainly refused or of unknown outcome. Pure. */
final class FailureClassifier {
    /** The 503 codes that are returned before anything was proposed. */
    private static final Set<String> BEFORE_ANY_EFFECT =
            Set.of("no_leader", "stale_server", "read_wait_timeout", "installing");

    private FailureClassifier() {}

    static Outcome of(Api.Answer answer) {
        return switch (answer) {
            case Api.Answer.NotSent(String why) -> new Outcome.Refused(why);
            case Api.Answer.Lost(String why) -> new Outcome.Unknown(why);
            case Api.Answer.Response response ->
                response.status() / 100 == 4 || BEFORE_ANY_EFFECT.contains(response.code())
                        ? new Outcome.Refused(response.code())
                        : new Outcome.Unknown(response.code());
        };
    }
}
