package dev.vt.cli.preview;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.rollout.WaitOptions;
import dev.vt.cli.rollout.Waiter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A preview in the API. */
record Preview(String id, String name, String status, String detail, String url, String releaseId, long sequence) {
    static Preview of(Doc response) {
        return response.at("resource").as(Preview.class);
    }

    String path(Session session) {
        return session.target().orgPath() + "/previews/" + id;
    }

    /** Returns how this update has ended, given a later state; empty while it continues. */
    Optional<Outcome> outcomeOfUpdate(Preview now) {
        if (!now.releaseId.equals(releaseId)) {
            return Optional.of(Outcome.SUPERSEDED);
        }
        return switch (now.status) {
            case "deployed" -> Optional.of(Outcome.SUCCEEDED);
            case "failed", "deleting", "deleted" -> Optional.of(Outcome.FAILED);
            default -> Optional.empty();
        };
    }

    /** Polls, because a token for previews cannot read events. */
    Waiter.Result await(Session session, WaitOptions options, Function<Preview, Optional<Outcome>> outcome) {
        return Waiter.poll(session, options, () -> {
            Preview now =
                    session.api().get(path(session), "reading preview " + name).as(Preview.class);
            return new Waiter.Observation(
                    outcome.apply(now).orElse(null),
                    now.detail.isEmpty() ? List.of() : List.of(now.detail),
                    Map.of(id, name + " " + now.status + (now.detail.isEmpty() ? "" : ": " + now.detail)),
                    Map.of("id", id, "status", now.status));
        });
    }
}
