package dev.vt.cli.image;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.images.ImageException;
import dev.vt.images.ImageReference;
import dev.vt.images.layout.ImageLayout;
import dev.vt.manifest.BuildSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The build flags of {@code vt deploy}. Builds the Dockerfile next to the manifest with a local tool, and pushes the
 * image to the built-in registry.
 */
public final class ImageBuild {
    @Option(
            names = "--dockerfile",
            paramLabel = "FILE",
            description = "File to build (default: Dockerfile or Containerfile next to the manifest)")
    private @Nullable String dockerfile;

    @Option(names = "--build-arg", paramLabel = "NAME=VALUE", description = "Set a build argument; repeatable")
    private List<String> buildArguments = new ArrayList<>();

    @Option(names = "--build-target", paramLabel = "STAGE", description = "Build this stage of the Dockerfile")
    private @Nullable String stage;

    @Option(
            names = "--builder",
            paramLabel = "TOOL",
            description = "Build tool: docker, podman or buildah (default: the first that works)")
    private @Nullable String builder;

    @Option(
            names = "--platform",
            paramLabel = "OS/ARCH",
            description = "Platform to build for (default: the platform of the nodes)")
    private @Nullable String platform;

    /** The file that a build in this directory uses by default. */
    public static Optional<Path> defaultFile(Path directory) {
        return Stream.of("Dockerfile", "Containerfile")
                .map(directory::resolve)
                .filter(Files::isRegularFile)
                .findFirst();
    }

    /**
     * Returns the file that a manifest's settings select, if it exists.
     *
     * @param directory the manifest's directory
     */
    public static Optional<Path> file(Path directory, BuildSpec settings) {
        Path context = resolve(directory, settings.context());
        return settings.dockerfile() == null
                ? defaultFile(context)
                : Optional.of(resolve(context, settings.dockerfile())).filter(Files::isRegularFile);
    }

    private static Path resolve(Path directory, @Nullable String relative) {
        try {
            return relative == null ? directory : directory.resolve(relative).normalize();
        } catch (InvalidPathException e) {
            throw LoginOptions.invalid(
                    "image.build has a path that is not valid: " + e.getReason(), "correct the manifest");
        }
    }

    /** Returns the flags that also apply to the Dockerfile of a process. */
    ImageBuild forProcess() {
        ImageBuild flags = new ImageBuild();
        flags.builder = builder;
        flags.platform = platform;
        flags.buildArguments = buildArguments;
        return flags;
    }

    /** Whether any build flag was given. */
    public boolean isRequested() {
        return dockerfile != null || !buildArguments.isEmpty() || stage != null || builder != null || platform != null;
    }

    /**
     * Checks the flags and finds the file to build.
     *
     * @param directory the manifest's directory
     * @param settings those of the manifest, which the flags override
     */
    public Path check(Session session, Path directory, BuildSpec settings) {
        if (candidates().isEmpty()) {
            throw LoginOptions.invalid("unknown builder '" + builder + "'", "use docker, podman or buildah");
        }
        if (platform != null && !platform.matches("linux/(amd64|arm64)")) {
            throw LoginOptions.invalid("vt cannot run images for " + platform, "use linux/amd64 or linux/arm64");
        }
        if (dockerfile == null) {
            return file(directory, settings)
                    .orElseThrow(() -> settings.context() != null || settings.dockerfile() != null
                            ? LoginOptions.invalid(
                                    "file not found: "
                                            + resolve(
                                                    resolve(directory, settings.context()),
                                                    Objects.requireNonNullElse(settings.dockerfile(), "Dockerfile")),
                                    "correct image.build in the manifest")
                            : LoginOptions.invalid(
                                    "no image: the manifest has no image.ref, and there is no Dockerfile beside it",
                                    "add --image REFERENCE"));
        }
        Path file = session.shell().workingDirectory().resolve(dockerfile);
        if (!Files.isRegularFile(file)) {
            throw LoginOptions.invalid("file not found: " + dockerfile, "correct --dockerfile");
        }
        return file;
    }

    /** @return the pushed image's reference; its tag is derived from its digest */
    public String buildAndPush(Session session, String repositoryName, Path directory, BuildSpec settings)
            throws IOException {
        Path file = check(session, directory, settings);
        ImageReference repository = PushTarget.inBuiltIn(session, repositoryName);
        try (TempDirectory scratch = new TempDirectory(session)) {
            Programs programs = new Programs(session);
            Builder tool = builder(session, programs);
            String target = platform == null ? platformOfNodes(session) : platform;
            PushCommand.note(session, "building " + file.getFileName() + " for " + target + " with " + tool.program());
            ImageLayout image = tool.build(
                            programs,
                            repository.path(),
                            arguments(target, file, resolve(directory, settings.context()), settings),
                            scratch.directory())
                    .loader()
                    .load();
            ImageReference reference = PushTarget.reference(repository.repository() + ":build-"
                    + image.image().digest().hex().substring(0, 12));
            PushCommand.note(session, "pushing " + reference);
            PushTarget.of(session, reference.registry(), new LoginOptions()).push(image, reference);
            return reference.toString();
        } catch (ImageException e) {
            throw PushTarget.failure(e, Optional.empty(), "reading the built image");
        } catch (InterruptedException e) {
            throw new CliException(CliError.interrupted());
        }
    }

    private List<String> arguments(String target, Path file, Path context, BuildSpec settings) {
        List<String> arguments = new ArrayList<>(List.of("--platform=" + target, "--file=" + file));
        settings.args().forEach((name, value) -> arguments.add("--build-arg=" + name + "=" + value));
        buildArguments.forEach(argument -> arguments.add("--build-arg=" + argument));
        Optional.ofNullable(stage == null ? settings.target() : stage)
                .ifPresent(name -> arguments.add("--target=" + name));
        arguments.add(context.toAbsolutePath().toString());
        return arguments;
    }

    private List<Builder> candidates() {
        return Stream.of(Builder.values())
                .filter(tool -> builder == null || tool.program().equals(builder))
                .toList();
    }

    private Builder builder(Session session, Programs programs) throws IOException, InterruptedException {
        List<String> problems = new ArrayList<>();
        for (Builder tool : candidates()) {
            Optional<String> problem = tool.problem(programs);
            if (problem.isEmpty()) {
                if (!problems.isEmpty()) {
                    PushCommand.note(session, "note: " + String.join("; ", problems));
                }
                return tool;
            }
            problems.add(problem.get());
        }
        throw new CliException(CliError.of(
                "failure",
                1,
                "builder_unavailable",
                "cannot build the image: " + String.join("; ", problems),
                "start Docker, install Podman or Buildah, or deploy an existing image with --image REFERENCE"));
    }

    /** In a cluster with both architectures, this machine's is chosen, which needs no emulation. */
    static String platformOfNodes(Session session) {
        List<String> offered =
                session.api().get("/v1/capabilities", "reading the nodes' platform").list("architectures").stream()
                        .flatMap(architecture -> architecture.text().stream())
                        .toList();
        String local = System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64";
        return "linux/" + (offered.contains(local) ? local : offered.isEmpty() ? "amd64" : offered.getFirst());
    }
}
