package dev.vt.cli.image;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import dev.vt.images.ImageReference;
import dev.vt.images.OciDigest;
import dev.vt.images.Platform;
import dev.vt.images.client.ImagePuller;
import dev.vt.images.layout.ImageLayout;
import dev.vt.kernel.Digests;
import dev.vt.manifest.BuildSpec;
import dev.vt.manifest.LocalSources;
import dev.vt.manifest.Manifest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates the images of the processes that have a Dockerfile of their own or project files, in the built-in registry. */
public final class ProcessImages {
    private final Session session;
    private final Path directory;
    private final String repository;
    private final @Nullable ImageBuild builder;

    /**
     * @param directory that of the manifest
     * @param builder null for a plan, which builds and pushes nothing
     */
    public ProcessImages(Session session, Path directory, String repository, @Nullable ImageBuild builder) {
        this.session = session;
        this.directory = directory;
        this.repository = repository;
        this.builder = builder;
    }

    /** Returns the manifest with images in place of its {@link LocalSources}. */
    public Manifest resolve(Manifest manifest, String appImage) throws IOException {
        Manifest resolved = manifest;
        Map<BuildSpec, String> built = new HashMap<>();
        for (LocalSources sources : LocalSources.of(manifest)) {
            String image = manifest.processImages().getOrDefault(sources.process(), appImage);
            if (sources.build() instanceof BuildSpec settings) {
                if (builder == null) {
                    warnOfPlan(sources);
                } else if (!built.containsKey(settings)) {
                    built.put(settings, builder.forProcess().buildAndPush(session, repository, directory, settings));
                }
                image = built.getOrDefault(settings, image);
            }
            resolved = sources.replaceIn(resolved, sources.copies().isEmpty() ? image : withFiles(image, sources));
        }
        return resolved;
    }

    private String withFiles(String image, LocalSources sources) throws IOException {
        ProjectLayer layer = new ProjectLayer(directory, sources);
        ImageReference base = PushTarget.reference(image);
        Platform platform =
                new Platform("linux", ImageBuild.platformOfNodes(session).substring("linux/".length()));
        try (TempDirectory scratch = new TempDirectory(session)) {
            PushTarget origin = PushTarget.of(session, base.registry(), new LoginOptions());
            OciDigest pinned = origin.digest(base, platform);
            String content =
                    Digests.sha256Hex((pinned.hex() + layer.contentDigest().hex()).getBytes(StandardCharsets.UTF_8));
            ImageReference result = PushTarget.inBuiltIn(session, repository + ":files-" + content.substring(0, 24));
            PushTarget registry = PushTarget.of(session, result.registry(), new LoginOptions());
            if (exists(registry, result, platform)) {
                return result.toString();
            }
            if (builder == null) {
                warnOfPlan(sources);
                return image;
            }
            PushCommand.note(session, "adding the project files of " + sources.process() + " to " + image);
            origin.pull(
                    PushTarget.reference(base.repository() + "@" + pinned),
                    new ImagePuller(scratch.directory()),
                    platform,
                    "base");
            layer.appendTo(scratch.directory());
            registry.push(ImageLayout.open(scratch.directory()), result);
            return result.toString();
        } catch (ImageException e) {
            throw PushTarget.failure(
                    e,
                    Optional.of("if the image needs a login, copy it to the cluster first; see vt image push --help"),
                    "adding project files to " + image);
        } catch (InterruptedException e) {
            throw new CliException(CliError.interrupted());
        }
    }

    private static boolean exists(PushTarget registry, ImageReference image, Platform platform)
            throws InterruptedException {
        try {
            OciDigest _ = registry.digest(image, platform);
            return true;
        } catch (ImageException e) {
            if (e.failure() != ImageFailure.NOT_FOUND) {
                throw e;
            }
            return false;
        }
    }

    private void warnOfPlan(LocalSources sources) {
        session.err()
                .println("warning: a deploy creates the image of process " + sources.process()
                        + "; the plan shows another in its place");
    }
}
