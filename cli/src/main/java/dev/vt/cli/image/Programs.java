package dev.vt.cli.image;

import dev.vt.cli.core.Session;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs programs from the user's PATH, without a shell. */
final class Programs {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration OUTPUT_TIMEOUT = Duration.ofSeconds(2);

    private final Session session;

    Programs(Session session) {
        this.session = session;
    }

    Optional<Path> find(String name) {
        return Stream.of(session.shell().env().getOrDefault("PATH", "").split(File.pathSeparator))
                .filter(directory -> !directory.isEmpty())
                .map(directory ->
                        session.shell().workingDirectory().resolve(directory).resolve(name))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    /** Whether a short command succeeds. Its output is discarded. */
    boolean succeeds(String... command) throws IOException, InterruptedException {
        Process process = start(builder(List.of(command)).redirectOutput(ProcessBuilder.Redirect.DISCARD));
        try {
            return process.waitFor(PROBE_TIMEOUT.toSeconds(), TimeUnit.SECONDS) && process.exitValue() == 0;
        } finally {
            process.destroy();
        }
    }

    /** Runs a command until it exits or the user interrupts it. Its output goes to stderr, so stdout stays the command's result. */
    int run(List<String> command) throws IOException, InterruptedException {
        Process process = start(builder(command));
        Thread output = Thread.ofPlatform().daemon().start(() -> {
            try (InputStream in = process.getInputStream()) {
                in.transferTo(session.err());
            } catch (IOException closed) {
                // The process was stopped.
            }
        });
        try {
            int exit = process.waitFor();
            boolean _ = output.join(OUTPUT_TIMEOUT);
            return exit;
        } finally {
            process.destroy();
        }
    }

    private ProcessBuilder builder(List<String> command) {
        String program = find(command.getFirst()).map(Path::toString).orElse(command.getFirst());
        ProcessBuilder builder = new ProcessBuilder(
                        Stream.concat(Stream.of(program), command.stream().skip(1))
                                .toList())
                .directory(session.shell().workingDirectory().toFile())
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(session.shell().env());
        builder.environment().remove("VT_TOKEN");
        // Attestations carry timestamps, which would make every build a new release.
        builder.environment().putIfAbsent("BUILDX_NO_DEFAULT_ATTESTATIONS", "1");
        return builder;
    }

    private static Process start(ProcessBuilder builder) throws IOException {
        Process process = builder.start();
        process.getOutputStream().close();
        return process;
    }
}
