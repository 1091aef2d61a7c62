package dev.vt.cli.cascade;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import java.util.List;
import java.util.Optional;

/**
 * The server's list of what a cascade deletes.
 *
 * @param steps in order; the last one is the resource itself
 */
public record DeletePlan(List<Step> steps) {
    /** @param note what else the deletion affects; may be empty */
    public record Step(String kind, String id, String name, String note, boolean isProtected) {
        public String label() {
            return kind + " " + name;
        }

        public String line() {
            return label() + (note.isEmpty() ? "" : " (" + note + ")");
        }
    }

    public DeletePlan {
        steps = List.copyOf(steps);
    }

    /** @param path the API path of a project, an app or an environment */
    public static DeletePlan read(Session session, String path) {
        return session.api().get(path + "/deletion", "planning the deletion").as(DeletePlan.class);
    }

    /** Returns the error with which the server would refuse the cascade. */
    public Optional<CliError> refusal() {
        return steps.stream()
                .filter(Step::isProtected)
                .findFirst()
                .map(env -> CliError.of(
                        "conflict",
                        5,
                        "invalid_state",
                        "environment " + env.name() + " is protected; nothing was deleted",
                        "vt envs unprotect " + env.id()));
    }
}
