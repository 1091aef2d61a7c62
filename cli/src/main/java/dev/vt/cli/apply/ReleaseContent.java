package dev.vt.cli.apply;

import dev.vt.cli.apply.ProjectReader.Release;
import dev.vt.cli.image.LayoutImages;
import dev.vt.cli.manifest.ManifestFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * The manifest and images that an environment should run. A local image replaces a reference, which may name the
 * registry of another cluster and is never resolved. Pure.
 */
final class ReleaseContent {
    private final DeclaredEnv env;
    private final ManifestFile file;
    private final Optional<Release> current;
    private final String appImage;

    ReleaseContent(DeclaredEnv env, ManifestFile file, Optional<Release> current) {
        this.env = env;
        this.file = file;
        this.current = current;
        this.appImage = Optional.ofNullable(env.settings().image())
                .or(file.manifest()::imageRef)
                .or(() -> current.map(release -> release.image().pinned()))
                .orElseThrow(() -> ProjectSource.invalid(
                        env.reference() + " has no image, and a project file builds none",
                        "set image in [apps." + env.app() + ".envs." + env.name() + "], or image.ref in its manifest"));
    }

    /**
     * Returns the current release if it has exactly the local images and the manifest, whatever its tags point to now. That
     * is the case in the cluster from which they were exported.
     */
    Optional<String> releaseId() {
        return current.filter(release -> !env.images().isEmpty())
                .filter(release ->
                        release.manifest().hash().equals(file.manifest().hash()))
                .filter(release -> matches(appImage, release.image()))
                .filter(release ->
                        release.processImages().values().stream().allMatch(image -> matches(image.imageRef(), image)))
                .map(Release::id);
    }

    private boolean matches(String reference, ProjectReader.Image deployed) {
        LayoutImages.Image local = env.images().get(reference);
        return local == null
                ? reference.equals(deployed.imageRef()) || reference.equals(deployed.pinned())
                : deployed.has(local.digest());
    }

    /** Returns the local images that must be pushed first. */
    List<LayoutImages.Image> missingImages() {
        return releaseId().isPresent()
                ? List.of()
                : env.images().values().stream()
                        .filter(image -> deployed(image).isEmpty())
                        .distinct()
                        .toList();
    }

    /** Only a reference with a digest is reused, because a tag may have moved. */
    private Optional<String> deployed(LayoutImages.Image local) {
        return current.stream()
                .flatMap(release -> release.images().stream())
                .filter(image -> image.has(local.digest()) && image.imageRef().contains("@"))
                .map(ProjectReader.Image::imageRef)
                .findFirst();
    }

    /** @param afterPush returns the reference of a local image in the built-in registry */
    Map<String, String> releaseBody(Function<LayoutImages.Image, String> afterPush) {
        return body((local, process) -> afterPush.apply(local));
    }

    /** The deployed image stands in for one that is not pushed yet. */
    Map<String, String> planBody() {
        return releaseId()
                .map(id -> Map.of("release_id", id))
                .orElseGet(() -> body((local, process) -> {
                    Release release = current.orElseThrow();
                    return release.processImages()
                            .getOrDefault(process, release.image())
                            .pinned();
                }));
    }

    /** @param missing returns the reference for a local image of a process, which is empty for the app */
    private Map<String, String> body(BiFunction<LayoutImages.Image, String, String> missing) {
        BinaryOperator<String> resolve = (process, reference) -> {
            LayoutImages.Image local = env.images().get(reference);
            return local == null ? reference : deployed(local).orElseGet(() -> missing.apply(local, process));
        };
        String manifest = env.images().isEmpty()
                ? file.text()
                : file.manifest().withProcessImages(resolve).text();
        return Map.of("image_ref", resolve.apply("", appImage), "manifest", manifest);
    }
}
