package dev.vt.agent.pool;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs programs that parse untrusted data from a guest or an image. They run as an unprivileged user without
 * capabilities, in their own network, IPC and PID namespaces, with limits on memory, time and output. They receive the
 * file as standard input and reopen it from there, so their user needs no access to its path. Thread-safe.
 */
final class ToolSandbox {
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
                List.of(device), program, limit, program(device, limit, program).redirectErrorStream(true));
    }

    /**
     * Runs a program with one device as standard input and another as standard output, and waits for it. It may reopen
     * both.
     *
     * @throws ToolException if it could not be run or timed out
     */
    Result run(Path source, Path target, Duration limit, List<String> program) throws InterruptedException {
        // Appending is the only redirect that does not truncate the file.
        return runAsOwner(
                List.of(source, target),
                program,
                limit,
                program(source, limit, program).redirectOutput(Redirect.appendTo(target.toFile())));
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

    private Result runAsOwner(List<Path> devices, List<String> program, Duration limit, ProcessBuilder confined)
            throws InterruptedException {
        try {
            try {
                own(devices, UID);
                return end(program, limit, confined);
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
        return end(program, limit, program(file, limit, program).redirectErrorStream(true));
    }

    private static Result end(List<String> program, Duration limit, ProcessBuilder confined)
            throws IOException, InterruptedException {
        Process process = confined.start();
        StringBuilder output = new StringBuilder();
        // A redirected stream reads as empty.
        InputStream merged = new SequenceInputStream(process.getInputStream(), process.getErrorStream());
        Thread listener = Thread.ofVirtual().start(() -> read(merged, output));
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

    /** Drains the stream, so that the program never blocks on output. */
    private static void read(InputStream stream, StringBuilder into) {
        byte[] buffer = new byte[1024];
        try (stream) {
            for (int n = stream.read(buffer); n >= 0; n = stream.read(buffer)) {
                if (into.length() < MAX_OUTPUT) {
                    into.append(new String(buffer, 0, n, StandardCharsets.US_ASCII));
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
