package dev.vt.cli.release;

import dev.vt.cli.compose.ComposeStack;
import dev.vt.cli.compose.ImageLookup;
import dev.vt.cli.compose.SecretChanges;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.image.ImageBuild;
import dev.vt.cli.image.ProcessImages;
import dev.vt.cli.json.Doc;
import dev.vt.cli.manifest.ManifestFile;
import dev.vt.manifest.BuildSpec;
import dev.vt.manifest.LocalSources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The flags that select what to deploy: an existing release, or a manifest and an image. Without an image, a Dockerfile
 * is built.
 */
public final class ReleaseSource {
    @Option(names = "--manifest", paramLabel = "FILE", description = "Manifest file (default: vt.toml)")
    private @Nullable String manifest;

    @Option(
            names = "--image",
            paramLabel = "REF",
            description = "Image tag or digest; overrides image.ref in the manifest")
    private @Nullable String image;

    @Option(names = "--release", paramLabel = "RELEASE", description = "ID or number of an existing release")
    private @Nullable String release;

    private @Nullable ManifestFile file;
    private boolean hasEnv = true;
    private ImageBuild build = new ImageBuild();

    /** Selects an existing release, for {@code releases promote}. */
    public static ReleaseSource ofRelease(String release) {
        ReleaseSource source = new ReleaseSource();
        source.release = release;
        return source;
    }

    /** Selects a manifest and an image, for a command that needs no environment. */
    public static ReleaseSource ofManifest(@Nullable String manifest, @Nullable String image) {
        ReleaseSource source = new ReleaseSource();
        source.manifest = manifest;
        source.image = image;
        source.hasEnv = false;
        return source;
    }

    /** Sets the build flags of a command that has them. */
    public void buildWith(ImageBuild flags) {
        build = flags;
    }

    /** Validates the flags and the local files before any request is sent. */
    public void check(Session session) throws IOException {
        if (manifest != null) {
            session.target().useManifest(manifest);
        }
        if (release != null && (manifest != null || image != null)) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    "--release cannot be combined with --image or --manifest",
                    "remove --image and --manifest"));
        }
        if ((release != null || image != null) && build.isRequested()) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    "the build flags have no effect with --image or --release",
                    "remove the build flags, or --image and --release"));
        }
        if (release == null && imageRef(session).isEmpty()) {
            Path _ = build.check(session, context(session), buildSettings(session));
        }
    }

    /** The body of {@code POST plan} that names this source without creating anything. */
    public Map<String, Object> planBody(Session session) throws IOException {
        return release == null
                ? manifestBody(session, imageRef(session).orElseGet(() -> latestImage(session)), null)
                : Map.of("release_id", release(session).str("id"));
    }

    /** The release, created if image and manifest are new. */
    public Doc release(Session session) throws IOException {
        if (release != null) {
            return find(session, release);
        }
        return create(session, session.idempotencyKey("release")).get("resource");
    }

    /** Creates the release and returns the server's whole response, including the receipt. */
    Doc create(Session session, String key) throws IOException {
        Map<String, Object> content = content(session, session.target().app().str("name"));
        return session.api().mutate("POST", releases(session), content, key, "creating a release");
    }

    /** Returns the manifest and the image for a request. If no image is named, builds one and pushes it to the repository. */
    public Map<String, Object> content(Session session, String repository) throws IOException {
        Optional<ComposeStack> stack = stack(session);
        if (stack.isPresent()) {
            stack.get().save().forEach(path -> session.note("updated " + path.getFileName() + "; commit it"));
        }
        Optional<String> named = imageRef(session);
        String ref = named.isPresent()
                ? named.get()
                : build.buildAndPush(session, repository, context(session), buildSettings(session));
        return manifestBody(session, ref, repository);
    }

    /** @param wanted id or number */
    public static Doc find(Session session, String wanted) {
        if (Target.isId(wanted)) {
            return session.api().get(session.target().orgPath() + "/releases/" + wanted, "reading release " + wanted);
        }
        String number = wanted.replaceFirst("^v", "");
        return session.api().list(releases(session), "listing releases").stream()
                .filter(item -> item.str("number").equals(number))
                .findFirst()
                .orElseThrow(() -> new CliException(CliError.of(
                        "not_found", 4, "not_found", "there is no release '" + wanted + "'", "vt releases list")));
    }

    private static String releases(Session session) {
        return session.target().orgPath() + "/apps/" + session.target().app().str("id") + "/releases";
    }

    /** Returns the local manifest; null with {@code --release}. */
    public @Nullable ManifestFile file(Session session) throws IOException {
        if (file == null && release == null) {
            file = ManifestFile.read(
                    session,
                    manifest,
                    new ComposeStack.Remote(
                            ref -> Optional.of(ImageLookup.inspect(
                                    session.api(), session.target().appPath(), ref)),
                            () -> hasEnv ? SecretChanges.storedNames(session) : List.of(),
                            image));
        }
        return file;
    }

    /** Returns what the files of a Compose stack would change in the secrets of the environment. */
    public SecretChanges secretChanges(Session session) throws IOException {
        return stack(session).map(stack -> SecretChanges.of(session, stack)).orElse(SecretChanges.NONE);
    }

    private Optional<ComposeStack> stack(Session session) throws IOException {
        return Optional.ofNullable(file(session)).flatMap(ManifestFile::stack);
    }

    /** Empty if the image is to be built; a build flag overrides the manifest's image.ref. */
    private Optional<String> imageRef(Session session) throws IOException {
        ManifestFile read = file(session);
        String ref = image != null ? image : read == null || build.isRequested() ? "" : read.imageRef();
        if (image != null && image.isEmpty()) {
            throw new CliException(CliError.usage("invalid_argument", "--image is empty", "add --image REFERENCE"));
        }
        return Optional.of(ref).filter(text -> !text.isEmpty());
    }

    private BuildSpec buildSettings(Session session) throws IOException {
        ManifestFile read = file(session);
        return read == null ? BuildSpec.DEFAULT : read.manifest().build();
    }

    private Path context(Session session) {
        return ManifestFile.locate(session, manifest)
                .toAbsolutePath()
                .resolveSibling("")
                .normalize();
    }

    /** Returns the image of the latest release, because a plan does not build or push. */
    private static String latestImage(Session session) {
        Doc latest = session.api().list(releases(session), "listing releases").stream()
                .max(Comparator.comparingLong(item -> item.number("number")))
                .orElseThrow(() -> new CliException(CliError.usage(
                        "invalid_argument",
                        "a plan does not build the Dockerfile, and the app has no release whose image it could use",
                        "vt releases create")));
        session.err()
                .println("warning: a plan does not build the Dockerfile; it assumes the image of release v"
                        + latest.number("number"));
        return latest.str("image_ref").replaceFirst("@.*", "") + "@" + latest.str("image_digest");
    }

    /** @param repository where the images of processes are pushed; null for a plan */
    private Map<String, Object> manifestBody(Session session, String imageRef, @Nullable String repository)
            throws IOException {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("image_ref", imageRef);
        ManifestFile read = file(session);
        body.put("manifest", read == null ? "" : read.text());
        if (read != null && !LocalSources.of(read.manifest()).isEmpty()) {
            ProcessImages images = repository == null
                    ? new ProcessImages(
                            session, context(session), session.target().app().str("name"), null)
                    : new ProcessImages(session, context(session), repository, build);
            body.put("manifest", images.resolve(read.manifest(), imageRef).text());
        }
        return body;
    }
}
