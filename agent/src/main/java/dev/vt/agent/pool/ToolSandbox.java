package dev.vt.agent.pool;

import java.io.BufferedInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs programs that parse untrusted data from a guest or an image. They run as an unprivileged user without
 * capabilities, in their own network, IPC and PID namespaces, with limits on memory, time and output. They receive the
 * file as standard input and reopen it from there, so their user needs no access to its path. Thread-safe.
 */
final class ToolSandbox {
    /** The path at which a program finds the target of {@link #stream}. */
    static final String TARGET = "/dev/fd/3";

    /** A dedicated uid below the range that VMs use. */
    private static final int UID = 64_099;

    private static final long MEMORY_BYTES = 2L << 30;
    private static final int MAX_OUTPUT = 4096;

    private final boolean root = isRoot();

    /**
     * The result of a program.
     *
     * @param output the start of its output, including errors
     */
    record Result(int status, String output) {}

    /**
     * Runs a program with read and write access to a device, and waits for it.
     *
     * @throws ToolException if it could not be run or timed out
     */
    Result run(Path device, Duration limit, List<String> program) throws InterruptedException {
        return runAsOwner(
                List.of(device), program, limit, program(device, limit, program).redirectErrorStream(true), _ -> false);
    }

    /**
     * Runs a program with one device as standard input and another, if any, as {@link #TARGET}, and waits for it. It may
     * reopen both.
     *
     * @param handled receives each line of output on another thread; the result omits those that it accepts
     * @throws ToolException if it could not be run or timed out
     */
    Result stream(Path source, @Nullable Path target, Duration limit, List<String> program, Predicate<String> handled)
            throws InterruptedException {
        if (target == null) {
            return runAsOwner(
                    List.of(source),
                    program,
                    limit,
                    program(source, limit, program).redirectErrorStream(true),
                    handled);
        }
        // Java passes only three descriptors, so a shell moves the target away from standard output.
        List<String> command = new ArrayList<>(List.of("sh", "-c", "exec \"$@\" 3>&1 1>&2", "sh"));
        command.addAll(program);
        // Appending is the only redirect that does not truncate the file.
        ProcessBuilder confined = program(source, limit, command).redirectOutput(Redirect.appendTo(target.toFile()));
        return runAsOwner(List.of(source, target), program, limit, confined, handled);
    }

    /**
     * Runs a program with read access to a device, and waits for it.
     *
     * @throws ToolException if it could not be run or timed out
     */
    Result inspect(Path device, Duration limit, List<String> program) throws InterruptedException {
        try {
            try {
                share(device, UID, "rw-r-----");
                return read(device, limit, program);
            } finally {
                share(device, 0, "rw-------");
            }
        } catch (IOException e) {
            throw new ToolException("could not run " + program.getFirst(), e);
        }
    }

    private void share(Path device, int gid, String permissions) throws IOException {
        if (root) {
            Files.setAttribute(device, "unix:uid", 0);
            Files.setAttribute(device, "unix:gid", gid);
            Files.setPosixFilePermissions(device, PosixFilePermissions.fromString(permissions));
        }
    }

    private Result runAsOwner(
            List<Path> devices,
            List<String> program,
            Duration limit,
            ProcessBuilder confined,
            Predicate<String> handled)
            throws InterruptedException {
        try {
            try {
                own(devices, UID);
                return end(program, limit, confined, handled);
            } finally {
                own(devices, 0);
            }
        } catch (IOException e) {
            throw new ToolException("could not run " + program.getFirst(), e);
        }
    }

    private void own(List<Path> devices, int uid) throws IOException {
        if (root) {
            for (Path device : devices) {
                Files.setAttribute(device, "unix:uid", uid);
            }
        }
    }

    /**
     * Runs a program on a world-readable file, and waits for it.
     *
     * @throws ToolException if it timed out
     */
    Result read(Path file, Duration limit, List<String> program) throws IOException, InterruptedException {
        return end(program, limit, program(file, limit, program).redirectErrorStream(true), _ -> false);
    }

    private static Result end(List<String> program, Duration limit, ProcessBuilder confined, Predicate<String> handled)
            throws IOException, InterruptedException {
        Process process = confined.start();
        StringBuilder output = new StringBuilder();
        // A redirected stream reads as empty.
        InputStream merged = new SequenceInputStream(process.getInputStream(), process.getErrorStream());
        Thread listener = Thread.ofVirtual().start(() -> read(merged, handled, output));
        try {
            if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
                throw new ToolException(program.getFirst() + " did not finish in " + limit.toSeconds() + " s");
            }
            listener.join();
            return new Result(process.exitValue(), output.toString().strip());
        } finally {
            process.destroyForcibly();
            listener.join();
        }
    }

    /** Returns the unstarted program, for callers that stream its output. */
    ProcessBuilder program(Path input, Duration limit, List<String> program) {
        List<String> command = new ArrayList<>(bounds(limit));
        command.addAll(program);
        ProcessBuilder builder = new ProcessBuilder(command).redirectInput(input.toFile());
        builder.environment().clear();
        builder.environment().put("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
        builder.environment().put("LC_ALL", "C");
        // Otherwise each thread reserves 64 MiB of the address space limit; see malloc(3).
        builder.environment().put("MALLOC_ARENA_MAX", "2");
        return builder.directory(new File("/"));
    }

    /** The CPU time limit ends the program even if the agent has exited. */
    private List<String> bounds(Duration limit) {
        List<String> bounded =
                List.of("prlimit", "--as=" + MEMORY_BYTES, "--cpu=" + limit.toSeconds(), "--core=0", "--");
        if (!root) {
            return bounded;
        }
        List<String> confined = new ArrayList<>(List.of("unshare", "--net", "--ipc", "--uts", "--pid", "--fork"));
        confined.addAll(List.of("--kill-child", "--"));
        confined.addAll(List.of("setpriv", "--reuid=" + UID, "--regid=" + UID, "--clear-groups"));
        confined.addAll(List.of("--no-new-privs", "--bounding-set=-all", "--inh-caps=-all", "--"));
        confined.addAll(bounded);
        return confined;
    }

    /** Drains the stream, so that the program never blocks on output. A carriage return also ends a line. */
    private static void read(InputStream stream, Predicate<String> handled, StringBuilder into) {
        try (InputStream in = new BufferedInputStream(stream)) {
            StringBuilder line = new StringBuilder();
            for (int next = 0; next >= 0; ) {
                next = in.read();
                if (next < 0 || next == '\n' || next == '\r') {
                    if (!handled.test(line.toString()) && into.length() < MAX_OUTPUT) {
                        into.append(line).append('\n');
                    }
                    line.setLength(0);
                } else if (line.length() < MAX_OUTPUT) {
                    line.append(next < 0x80 ? (char) next : '\ufffd');
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("could not read the program's output", e);
        }
    }

    private static boolean isRoot() {
        try {
            return Integer.valueOf(0).equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
        } catch (IOException e) {
            throw new UncheckedIOException("could not determine the agent's user", e);
        }
    }
}
