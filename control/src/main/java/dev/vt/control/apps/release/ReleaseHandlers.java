package dev.vt.control.apps.release;

import dev.vt.control.apps.app.App;
import dev.vt.control.apps.app.Apps;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.ResourceReader;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.manifest.Manifest;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The HTTP endpoints of releases. */
final class ReleaseHandlers {
    /** The request body that creates a release. Without {@code imageRef}, the manifest's reference is used. */
    record Create(@Nullable String imageRef, @Nullable String manifest) {}

    private static final String PATH = "/v1/orgs/{org_id}/apps/{app_id}/releases";
    private static final String ITEM = "/v1/orgs/{org_id}/releases/{release_id}";

    private final Mutations mutations;
    private final StateReader state;
    private final Releases releases;
    private final Apps apps;
    private final ImageLookup images;

    ReleaseHandlers(Mutations mutations, StateReader state, Releases releases, Apps apps, ImageLookup images) {
        this.mutations = mutations;
        this.state = state;
        this.releases = releases;
        this.apps = apps;
        this.images = images;
    }

    List<Endpoint> endpoints() {
        Access read = Access.org("releases:read");
        Access write = Access.org("releases:write");
        return List.of(
                Endpoint.list("releases.list", PATH, read, Set.of("env_id"), this::list),
                Endpoint.post("releases.create", PATH, write, this::create),
                Endpoint.get("releases.get", ITEM, read, this::get),
                Endpoint.get("releases.diff", ITEM + "/diff", read, this::diff).withParameters(Set.of("to")));
    }

    /** The releases of a preview are listed only if {@code env_id} names its environment. */
    private Reply list(Call call) {
        App app = apps.require(call.org(), call.pathParameter("app_id"));
        return state.read(
                handle -> ListQuery.of("(SELECT * FROM releases WHERE env_id IS NULL OR env_id = :env) releases")
                        .bind("env", call.parameter("env_id").orElse(""))
                        .sharedByEnvs()
                        .in(call.org())
                        .equal("app_id", app.id())
                        .page(call, handle, (row, context) -> Release.summary(row)));
    }

    private Reply get(Call call) {
        return Reply.resource(
                releases.require(call.org(), call.pathParameter("release_id")).json());
    }

    private Reply diff(Call call) {
        String to = call.parameter("to").orElse(null);
        new Checks().id("to", to, "rel").done();
        Release from = releases.require(call.org(), call.pathParameter("release_id"));
        return Reply.ok(ReleaseDiff.of(from, releases.require(call.org(), Objects.requireNonNull(to))));
    }

    private Reply create(Call call) {
        Create body = call.body(Create.class);
        new Checks().required("/manifest", body.manifest()).done();
        Manifest manifest = ManifestProblems.require(Objects.requireNonNull(body.manifest()));
        String reference =
                Optional.ofNullable(body.imageRef()).or(manifest::imageRef).orElse("");
        new Checks()
                .that(!reference.isEmpty(), "/image_ref", "is required because the manifest has no image.ref")
                .done();
        ImagesOnce resolved = new ImagesOnce(call, reference, manifest);
        return mutations.run(
                call,
                draft -> {
                    App app = apps.require(call.org(), call.pathParameter("app_id"));
                    draft.require(new Precondition.Alive(app.key()), ErrorCode.NOT_FOUND, "the app is deleted");
                    releases.create(draft, app.owner(), resolved.get(), manifest);
                },
                reader(call));
    }

    private ResourceReader reader(Call call) {
        return id -> releases.find(call.org(), id).map(Release::json);
    }

    /** Resolves the images lazily and once, so that retries and idempotent replays do not query the registry. */
    private final class ImagesOnce {
        private final Call call;
        private final String reference;
        private final Manifest manifest;
        private @Nullable ReleaseImages resolved;

        ImagesOnce(Call call, String reference, Manifest manifest) {
            this.call = call;
            this.reference = reference;
            this.manifest = manifest;
        }

        ReleaseImages get() {
            ReleaseImages known = resolved;
            if (known == null) {
                known = ReleaseImages.resolve(reference, manifest, each -> images.resolve(call.org(), each));
                resolved = known;
            }
            return known;
        }
    }
}
