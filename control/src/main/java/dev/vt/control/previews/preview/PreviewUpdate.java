package dev.vt.control.previews.preview;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.vt.control.apps.app.App;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.release.ManifestProblems;
import dev.vt.control.apps.release.Release;
import dev.vt.control.apps.release.ReleaseImages;
import dev.vt.control.deploy.launch.LaunchFeature;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.ShortName;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.previews.policy.PreviewPolicy;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.manifest.EffectiveManifest;
import dev.vt.manifest.Manifest;
import dev.vt.manifest.PreviewManifest;
import dev.vt.manifest.ProcessSpec;
import dev.vt.manifest.Sizes;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A valid request to create or update a preview, with its images resolved. */
record PreviewUpdate(PreviewServices services, Request request, Manifest branch, ReleaseImages images) {
    record Request(
            @ShortName String name,
            @Doc("The text of the branch's vt.toml.") String manifest,

            @Doc("The default is image.ref in the manifest.") @Text(min = 1, max = 512) @Nullable
            String imageRef,

            @Doc("A request with a lower number than an earlier one changes nothing.")
            @Range(min = 0, max = 1L << 52)
            @Nullable
            Long sequence,

            @Text(pattern = "^[0-9a-f]{7,64}$") @Nullable String commit) {}

    static PreviewUpdate read(Call call, PreviewServices services) {
        Request request = RequestReader.read(call.bodyObject(), Request.class);
        Manifest branch = ManifestProblems.require(request.manifest());
        String reference =
                Optional.ofNullable(request.imageRef()).or(branch::imageRef).orElse("");
        new Checks()
                .that(!reference.isEmpty(), "/image_ref", "is required because the manifest has no image.ref")
                .done();
        return new PreviewUpdate(
                services,
                request,
                branch,
                ReleaseImages.resolve(
                        reference, branch, each -> services.apps().images.resolve(call.org(), each)));
    }

    void addTo(Draft draft, App app) {
        PreviewPolicy.Settings policy = services.policies().require(app).settings();
        services.previews().of(app.id()).stream()
                .filter(preview -> preview.name().equals(request.name()))
                .findFirst()
                .ifPresentOrElse(preview -> update(draft, policy, preview), () -> create(draft, app, policy));
    }

    private void create(Draft draft, App app, PreviewPolicy.Settings policy) {
        Owner env = Envs.create(draft, app.owner(), request.name(), false);
        Preview.Revision revision = revision(
                draft, LaunchFeature.label(app.name(), request.name(), requireNonNull(env.envId())), env, policy, 0);
        // Counted after the release has chosen its number: a concurrent creation claims the same one, so this attempt
        // is repeated.
        if (services.previews().of(app.id()).size() >= policy.maxPreviews()) {
            throw refusal(
                    ErrorCode.QUOTA_EXCEEDED,
                    app.name() + " has reached the limit of its preview policy, which is " + policy.maxPreviews(),
                    "vt preview down NAME");
        }
        Preview.TYPE
                .add(draft, PreviewEvent.CODEC, env, request.name())
                .requireAlive(app.key())
                .create(new PreviewEvent.Created(request.name(), revision));
    }

    private void update(Draft draft, PreviewPolicy.Settings policy, Preview preview) {
        if (preview.phase() == Preview.Phase.DELETING) {
            throw refusal(
                    ErrorCode.INVALID_STATE,
                    "preview " + preview.name() + " is being deleted; try again after that",
                    "vt preview down " + preview.name() + " --wait");
        }
        if (services.env(preview).guarded()) {
            throw refusal(
                    ErrorCode.PROTECTED_ENV,
                    "the environment of preview " + preview.name() + " is protected",
                    "vt envs unprotect " + preview.envId());
        }
        long last = preview.revision().sequence();
        if (requireNonNullElse(request.sequence(), last) < last) {
            draft.resource(preview.id());
            return;
        }
        // Links to the preview stay valid if the app has been renamed.
        String label = URI.create(preview.revision().url()).getAuthority().split("\\.", 2)[0];
        Preview.Revision revision = revision(draft, label, preview.owner(), policy, last);
        preview.edit(draft).update(new PreviewEvent.Updated(revision));
    }

    private Preview.Revision revision(
            Draft draft, String label, Owner env, PreviewPolicy.Settings policy, long lastSequence) {
        String domain = services.appDomain().get();
        if (domain.isEmpty()) {
            throw refusal(
                    ErrorCode.INVALID_STATE,
                    "previews need an app domain, which an operator sets",
                    "vt config set edge.app_domain=apps.example.com");
        }
        String envId = requireNonNull(env.envId());
        String hostname = label + "." + domain;
        PreviewManifest.Derived derived = new PreviewManifest(request.name(), hostname, policy.sleepAfterSeconds())
                .derive(branch)
                .orElseThrow(() -> refusal(
                        ErrorCode.INVALID_ARGUMENT,
                        "the manifest has no http route, and no process web with exactly one port",
                        "add a [[routes]] table with kind = \"http\""));
        checkSize(derived.manifest().effective(request.name()), envId, policy);
        Release release = services.apps().releases.create(draft, env, images, derived.manifest());
        return new Preview.Revision(
                release.id(),
                derived.url(),
                requireNonNullElse(request.sequence(), lastSequence),
                request.commit(),
                draft.now().plusSeconds(policy.lifetimeSeconds()));
    }

    private void checkSize(EffectiveManifest manifest, String envId, PreviewPolicy.Settings policy) {
        long running = 0;
        long largest = 0;
        for (ProcessSpec process : manifest.processes().values()) {
            running += process.resources().memoryBytes() * process.scaling().min();
            largest = Math.max(largest, process.resources().memoryBytes());
        }
        // The release command can use a process without replicas.
        requireWithin(Math.max(running, largest), policy.maxMemoryBytes(), "memory", "--max-memory");
        // A volume remains when a later manifest drops it.
        Map<String, Long> volumes = new HashMap<>();
        services.volumes()
                .ownedOrAttached(envId)
                .forEach(
                        volume -> volumes.put(volume.name(), volume.definition().sizeBytes()));
        manifest.volumes().forEach(volume -> volumes.put(volume.name(), volume.sizeBytes()));
        requireWithin(
                volumes.values().stream().mapToLong(Long::longValue).sum(),
                policy.maxVolumeBytes(),
                "volumes",
                "--max-volumes");
    }

    private static void requireWithin(long bytes, long limit, String what, String flag) {
        if (bytes > limit) {
            throw refusal(
                    ErrorCode.QUOTA_EXCEEDED,
                    "the preview needs " + Sizes.text(bytes) + " of " + what + ", and the preview policy allows "
                            + Sizes.text(limit),
                    "set smaller sizes below [environments.preview] in the manifest, or ask an admin to raise " + flag);
        }
    }

    private static ProblemException refusal(ErrorCode code, String detail, String hint) {
        return new ProblemException(Problem.of(code, detail).withHint(hint));
    }
}
