package dev.vt.control.storage.volume;

import static java.util.Objects.requireNonNull;

import dev.vt.control.apps.desired.DesiredReleases;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.env.Protection;
import dev.vt.control.apps.release.Release;
import dev.vt.control.apps.release.Releases;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The endpoint that creates the volumes of a release before the first deploy, so that they can be filled. Thread-safe. */
record PreparationHandler(Mutations mutations, Envs envs, Releases releases, DesiredReleases desired, Volumes volumes) {
    record Body(@Nullable String releaseId) {}

    Endpoint endpoint() {
        return Endpoint.post(
                "volumes.prepare",
                "/v1/orgs/{org_id}/envs/{env_id}/volumes",
                Access.org("volumes:write"),
                this::prepare);
    }

    private Reply prepare(Call call) {
        Body body = call.body(Body.class);
        new Checks().id("/release_id", body.releaseId(), "rel").done();
        return mutations.run(
                call,
                draft -> {
                    Env env = envs.require(call.org(), call.pathParameter("env_id"));
                    Protection.requireAdmin(call, env, "creating a volume");
                    Release release = releases.require(call.org(), requireNonNull(body.releaseId()));
                    if (!Objects.equals(release.row().appId(), env.row().appId())) {
                        throw Refusals.notFound();
                    }
                    if (!desired.processTypes(env.id()).isEmpty()) {
                        throw new ProblemException(
                                Problem.of(ErrorCode.INVALID_STATE, env.name() + " has already been deployed"));
                    }
                    draft.expect(env.key(), env.row().resourceVersion()).id("env", env.id());
                    volumes.prepare(draft, env, release);
                },
                _ -> Optional.empty());
    }
}
