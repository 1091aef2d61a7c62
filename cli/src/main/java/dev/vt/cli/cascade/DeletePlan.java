package dev.vt.cli.cascade;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The server's list of what a cascade deletes.
 *
 * @param steps in order; the last one is the resource itself
 */
public record DeletePlan(List<Step> steps) {
    /** @param note what else the deletion affects; may be empty */
    public record Step(
            String kind,
            String id,
            String name,
            String note,
            boolean isProtected,
            @Nullable Obstacle obstacle) {
        public String label() {
            return kind + " " + name;
        }

        /** Older servers report only protected environments, and no obstacle. */
        private Optional<Obstacle> prevents() {
            return obstacle == null && isProtected
                    ? Optional.of(new Obstacle("environment " + name + " is protected", "vt envs unprotect " + id))
                    : Optional.ofNullable(obstacle);
        }

        public String line() {
            return label() + (note.isEmpty() ? "" : " (" + note + ")");
        }
    }

    /** Why a resource prevents the cascade, and the command that changes that. */
    public record Obstacle(String detail, String hint) {}

    public DeletePlan {
        steps = List.copyOf(steps);
    }

    /** @param path the API path of a project, an app or an environment */
    public static DeletePlan read(Session session, String path) {
        return session.api().get(path + "/deletion", "planning the deletion").as(DeletePlan.class);
    }

    /** Returns the request that deletes no more than this plan lists. */
    public Map<String, Object> confirmation() {
        return Map.of("confirmed_ids", steps.stream().map(Step::id).toList());
    }

    /** Returns the error with which the server would refuse the cascade. */
    public Optional<CliError> refusal() {
        return steps.stream()
                .flatMap(step -> step.prevents().stream())
                .findFirst()
                .map(found -> CliError.of(
                        "conflict", 5, "invalid_state", found.detail() + "; nothing was deleted", found.hint()));
    }
}
