package dev.vt.cli.rollout;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.release.VariableChanges;
import dev.vt.manifest.EffectiveManifest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Finds the rollback that the server starts after a failed deploy whose manifest sets {@code auto_rollback}. */
final class AutomaticRollback {
    private static final Duration POLL = Duration.ofMillis(500);

    /** The server starts the rollback within a second, unless it rejects it. */
    private static final int MAX_POLLS = 20;

    private AutomaticRollback() {}

    /** Empty if no rollback follows the failed deploy. */
    static Optional<Doc> after(Session session, Doc failed) {
        if (!failed.str("kind").equals("deploy")
                || failed.get("previous").members().isEmpty()) {
            return Optional.empty();
        }
        List<Doc> deploys = newestFirst(session);
        boolean somethingToRestore = deploys.stream()
                .anyMatch(deploy -> deploy.str("status").equals("succeeded")
                        && !deploy.str("release_id").equals(failed.str("release_id")));
        if (!somethingToRestore || !requested(session, failed)) {
            return Optional.empty();
        }
        for (int polls = 0; ; polls++) {
            int position =
                    deploys.stream().map(deploy -> deploy.str("id")).toList().indexOf(failed.str("id"));
            if (position != 0) {
                return position > 0 && deploys.get(position - 1).str("kind").equals("rollback")
                        ? Optional.of(deploys.get(position - 1))
                        : Optional.empty();
            }
            if (polls == MAX_POLLS || !session.pause(POLL)) {
                return Optional.empty();
            }
            deploys = newestFirst(session);
        }
    }

    private static List<Doc> newestFirst(Session session) {
        return session.api()
                .get(session.target().envPath() + "/deploys?limit=200&order=desc", "listing deploys")
                .list("items");
    }

    private static boolean requested(Session session, Doc failed) {
        EffectiveManifest manifest = VariableChanges.ofRelease(session, failed.str("release_id"))
                .effective(session.target().env().str("name"));
        return failed.list("process_types").stream()
                .flatMap(type -> manifest.process(type.text().orElse("")).stream())
                .anyMatch(process -> process.deploy().autoRollback());
    }
}
