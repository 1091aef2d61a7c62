package dev.vt.agent.bench;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Implements {@code vt bench boot}: prepares an image and temporary directories, and runs {@link BootBench}. */
public final class BenchCommand {
    private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(30);
    private static final Path BUSYBOX = Path.of("/bin/busybox");

    private BenchCommand() {}

    /**
     * Runs the benchmark, prints its results and returns the exit code.
     *
     * @param starts the number of starts of each kind
     */
    public static int boot(Path bundle, String driver, int starts, boolean json) {
        if (!Files.isExecutable(BUSYBOX)) {
            err().println("error: " + BUSYBOX + " is missing; install busybox-static");
            return 2;
        }
        if (System.getenv("VT_LOG_LEVEL") == null) {
            System.setProperty("VT_LOG_LEVEL", "WARN"); // read when the first logger is created
        }
        Thread measuring = Thread.currentThread();
        AtomicBoolean ending = new AtomicBoolean();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(measuring, ending), "interrupt"));
        try {
            measure(bundle, driver, starts, json);
            return 0;
        } catch (IOException | RuntimeException e) {
            if (ending.get()) {
                return 130; // the failure was caused by the interrupt
            }
            err().println("error: vt bench boot: " + e.getMessage());
            return 7;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 130;
        }
    }

    /** On Ctrl-C, interrupts the measurement and waits for it to clean up before the process exits. */
    private static void end(Thread measuring, AtomicBoolean ending) {
        ending.set(true);
        measuring.interrupt();
        try {
            measuring.join(CLEANUP_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void measure(Path bundle, String driver, int starts, boolean json)
            throws IOException, InterruptedException {
        Path data = Files.createTempDirectory("vt-bench-");
        Path run = Files.createTempDirectory(Path.of("/dev/shm"), "vt-bench-");
        try {
            // Container users must be able to traverse these directories.
            for (Path each : List.of(data, run)) {
                Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwx--x--x"));
            }
            Path image = image(data);
            ObjectNode document = Json.object().put("driver", driver);
            ArrayNode results = document.putArray("results");
            long idle = BootBench.run(
                    new BootBench.Setup(
                            bundle.toRealPath(),
                            driver,
                            image,
                            Files.createDirectory(data.resolve("agent")),
                            run,
                            starts),
                    figures -> {
                        results.add(figures.json());
                        if (!json) {
                            out().print(figures.text());
                        }
                    });
            if (json) {
                out().println(document.put("idle_memory_bytes", idle));
            } else {
                out().printf("memory: %d MiB of the host for an idle VM of 128 MiB%n", idle >> 20);
            }
        } finally {
            delete(data);
            delete(run);
        }
    }

    /** Builds a root file system that contains only {@code sleep}. */
    private static Path image(Path data) throws IOException, InterruptedException {
        Path tree = data.resolve("tree");
        Path programs = Files.createDirectories(tree.resolve("bin"));
        Files.copy(BUSYBOX, programs.resolve("busybox"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.createSymbolicLink(programs.resolve("sleep"), Path.of("busybox"));
        Path image = data.resolve("root.squashfs");
        List<String> command = List.of(
                "gensquashfs",
                "--quiet",
                "--all-root",
                "--compressor",
                "lz4",
                "--pack-dir",
                tree.toString(),
                image.toString());
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IOException("gensquashfs failed");
        }
        return image;
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private static PrintStream out() {
        return System.out;
    }

    private static PrintStream err() {
        return System.err;
    }
}
