package dev.vt.cli.image;

import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.images.layout.LocalImages;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The local tools that can build a Dockerfile, in order of preference. */
enum Builder {
    DOCKER,
    PODMAN,
    BUILDAH;

    String program() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns why this tool cannot build on this machine; empty if it can. */
    Optional<String> problem(Programs programs) throws IOException, InterruptedException {
        if (programs.find(program()).isEmpty()) {
            return Optional.of(program() + " is not installed");
        }
        // For the clients of a daemon or a machine, "version" connects to it.
        if (programs.succeeds(program(), "version")) {
            return Optional.empty();
        }
        return Optional.of(
                this == DOCKER
                        ? "docker is installed, but its daemon is not reachable"
                        : program() + " is installed, but '" + program() + " version' fails");
    }

    /**
     * Builds an image and exports it into the scratch directory.
     *
     * @param arguments the options that all three tools share, then the context directory
     */
    LocalImages.Image build(Programs programs, String app, List<String> arguments, Path scratch)
            throws IOException, InterruptedException {
        Path exported = scratch.resolve("image");
        String repository = "localhost/vt-build/" + app;
        if (this == DOCKER) {
            // Use a unique tag, so that concurrent builds of one app do not export each other's image.
            String tag = repository + ":" + scratch.getFileName();
            List<String> build = programs.succeeds("docker", "buildx", "version")
                    ? List.of("buildx", "build", "--load", "--tag", tag, "--tag", repository)
                    : List.of("build", "--tag", tag, "--tag", repository);
            run(programs, build, arguments);
            try {
                run(programs, List.of("save", "--output", exported.toString(), tag), List.of());
            } finally {
                boolean _ = programs.succeeds("docker", "rmi", tag);
            }
        } else {
            Path id = scratch.resolve("id");
            // The docker format, because the default one ignores SHELL instructions.
            run(
                    programs,
                    List.of("build", "--layers", "--format", "docker", "--tag", repository, "--iidfile", id.toString()),
                    arguments);
            String image = Files.readString(id).strip().replaceFirst("^sha256:", "");
            // Podman's push cannot write to a directory when it is the client of a machine.
            List<String> export = this == PODMAN
                    ? List.of("save", "--quiet", "--format", "docker-archive", "--output", exported.toString(), image)
                    : List.of("push", "--quiet", image, "oci:" + exported);
            run(programs, export, List.of());
        }
        if (Files.isDirectory(exported)) {
            return LocalImages.inDirectory(exported, scratch).getFirst();
        }
        try (InputStream archive = Files.newInputStream(exported)) {
            return LocalImages.inArchive(archive, scratch).getFirst();
        }
    }

    private void run(Programs programs, List<String> command, List<String> arguments)
            throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(program()));
        Stream.of(command, arguments).forEach(line::addAll);
        int exit = programs.run(line);
        if (exit != 0) {
            throw new CliException(CliError.of(
                    "failure",
                    1,
                    "build_failed",
                    program() + " " + command.getFirst() + " failed with exit code " + exit + "; nothing was deployed",
                    "correct the error in its output above, then deploy again"));
        }
    }
}
