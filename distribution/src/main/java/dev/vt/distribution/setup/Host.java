package dev.vt.distribution.setup;

import dev.vt.agent.node.DriverReport;
import dev.vt.images.DurableFiles;
import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The machine that is being set up: its programs, files and systemd units. Used by one thread. */
final class Host {
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(10);
    private static final Duration START_LIMIT = Duration.ofMinutes(10);
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Path ENABLED_UNITS = Path.of("/etc/systemd/system/multi-user.target.wants");

    /** The launcher that started this process. */
    static final String VT = System.getProperty("vt.launcher", "vt");

    private final PrintStream progress;
    private final Duration commandLimit;

    Host(PrintStream progress) {
        this(progress, COMMAND_LIMIT);
    }

    Host(PrintStream progress, Duration commandLimit) {
        this.progress = progress;
        this.commandLimit = commandLimit;
    }

    /** @param output standard output and standard error */
    record Result(int exitCode, String output) {
        boolean ok() {
            return exitCode == 0;
        }

        /** Returns the error message of a vt command, which log lines may precede. */
        String error() {
            String prefix = "^(vt \\w+ enroll|error): ";
            return output.lines()
                    .filter(line -> line.matches(prefix + ".*"))
                    .findFirst()
                    .or(() -> output.lines().findFirst())
                    .orElse("")
                    .replaceFirst(prefix, "");
        }
    }

    @FunctionalInterface
    interface Condition {
        boolean holds() throws IOException, InterruptedException, SetupException;
    }

    /** Returns what is still awaited, or empty. */
    @FunctionalInterface
    interface Obstacle {
        Optional<String> find() throws IOException, InterruptedException, SetupException;
    }

    void step(String text) {
        progress.println(text);
    }

    /** Asks on the controlling terminal, because standard input may carry a token. Empty if there is none. */
    Optional<String> ask(String question) throws IOException {
        InputStream terminal;
        try {
            terminal = new FileInputStream("/dev/tty");
        } catch (FileNotFoundException noTerminal) {
            return Optional.empty();
        }
        try (BufferedReader in = new BufferedReader(new InputStreamReader(terminal, StandardCharsets.UTF_8))) {
            progress.print(question);
            progress.flush();
            return Optional.ofNullable(in.readLine());
        }
    }

    boolean hasProgram(String name) throws IOException, InterruptedException {
        return run("sh", "-c", "command -v \"$0\"", name).ok();
    }

    Result run(String... command) throws IOException, InterruptedException {
        return run(List.of(command), "");
    }

    /** The variables that select a server or an identity are removed, so that a command cannot reach another cluster. */
    Result run(List<String> command, String input) throws IOException, InterruptedException {
        Path output = Files.createTempFile("vt-setup", ".log");
        try {
            ProcessBuilder builder = new ProcessBuilder(command)
                    .directory(Path.of("/").toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            builder.environment().keySet().removeIf(name -> name.startsWith("VT_") || name.startsWith("XDG_"));
            Process process = builder.start();
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            }
            if (!process.waitFor(commandLimit)) {
                // The child of runuser would otherwise continue, and compete with a repeated setup.
                List<ProcessHandle> descendants = process.descendants().toList();
                process.destroyForcibly();
                descendants.forEach(ProcessHandle::destroyForcibly);
                throw new IOException(
                        String.join(" ", command) + " did not exit in " + commandLimit.toSeconds() + " seconds");
            }
            return new Result(
                    process.exitValue(), new String(Files.readAllBytes(output), StandardCharsets.UTF_8).strip());
        } finally {
            Files.delete(output);
        }
    }

    Result runVtAs(String user, List<String> arguments, String input) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("runuser", "-u", user, "--", VT));
        command.addAll(arguments);
        return run(command, input);
    }

    /**
     * Replaces a file atomically and durably. Root owns it, and the group can read it.
     *
     * @return whether the content changed
     */
    boolean write(Path file, byte[] content, String group) throws IOException {
        if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), content)) {
            return false;
        }
        Path next = Files.createTempFile(file.getParent(), ".vt-setup", null);
        Files.write(next, content);
        Files.setAttribute(
                next,
                "posix:group",
                file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByGroupName(group));
        Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rw-r-----"));
        DurableFiles.publish(next, file);
        return true;
    }

    /**
     * Writes the configuration, enables the unit, and starts it. A running service is restarted only if it must be.
     *
     * @param restart whether to restart it even if the configuration is unchanged
     */
    void start(Service service, RoleSettings settings, boolean restart)
            throws IOException, InterruptedException, SetupException {
        boolean changed = write(service.configFile(), settings.text().getBytes(StandardCharsets.UTF_8), service.user());
        systemctl(service, "enable");
        // systemctl does not sync the link that it creates.
        if (Files.isDirectory(ENABLED_UNITS)) {
            DurableFiles.syncDirectory(ENABLED_UNITS);
        }
        if (changed || restart || !isActive(service)) {
            step("Starting " + service.unit());
            if (service == Service.AGENT) {
                // The results of the previous self-tests would otherwise be taken for the new ones.
                Files.deleteIfExists(DriverReport.file(settings.path("run_dir", Service.RUN_DIR)));
            }
            systemctl(service, "reload-or-restart");
        }
    }

    boolean isActive(Service service) throws IOException, InterruptedException {
        return run("systemctl", "is-active", "--quiet", service.unit()).ok();
    }

    private void systemctl(Service service, String verb) throws IOException, InterruptedException, SetupException {
        Result result = run("systemctl", verb, service.unit());
        if (!result.ok()) {
            throw failure(service, "systemctl " + verb + " " + service.unit() + " failed");
        }
    }

    /** Waits for a condition that a running service brings about. */
    void await(Service service, String what, Condition condition)
            throws IOException, InterruptedException, SetupException {
        awaitNoObstacle(service, () -> condition.holds() ? Optional.empty() : Optional.of(what));
    }

    void awaitNoObstacle(Service service, Obstacle obstacle) throws IOException, InterruptedException, SetupException {
        long deadline = System.nanoTime() + START_LIMIT.toNanos();
        for (Optional<String> what = obstacle.find(); what.isPresent(); what = obstacle.find()) {
            if (!isActive(service)) {
                throw failure(service, service.unit() + " exited");
            }
            if (System.nanoTime() - deadline > 0) {
                throw failure(service, "waited " + START_LIMIT.toMinutes() + " minutes for " + what.get());
            }
            Thread.sleep(POLL);
        }
    }

    private SetupException failure(Service service, String message) throws IOException, InterruptedException {
        String errors = run("journalctl", "-u", service.unit(), "-o", "cat", "-n", "200")
                .output()
                .lines()
                .filter(line -> line.matches("(error:|vt \\w+ run:).*"))
                .reduce((earlier, later) -> later)
                .map(line -> "; its last error was: " + line)
                .orElse("");
        return new SetupException(message + errors, service.logCommand());
    }

    /** Returns the source address of the route to a destination, or else the first global address. No packet is sent. */
    Optional<String> address(Optional<String> destination) throws IOException, InterruptedException {
        List<List<String>> queries = new ArrayList<>();
        destination.ifPresent(to -> queries.add(List.of("ip", "-o", "route", "get", to)));
        queries.add(List.of("ip", "-o", "-4", "route", "show", "default"));
        queries.add(List.of("ip", "-o", "-6", "route", "show", "default"));
        for (List<String> query : queries) {
            String route = run(query, "").output();
            Optional<String> found = wordAfter("src", route);
            Optional<String> device = wordAfter("dev", route);
            if (found.isEmpty() && device.isPresent()) {
                found = globalAddress(run("ip", "-o", "address", "show", "dev", device.get(), "scope", "global"));
            }
            if (found.isPresent()) {
                return found;
            }
        }
        return globalAddress(run("ip", "-o", "address", "show", "scope", "global", "up"));
    }

    private static Optional<String> globalAddress(Result addresses) {
        return wordAfter("inet", addresses.output())
                .or(() -> wordAfter("inet6", addresses.output()))
                .map(address -> address.replaceFirst("/.*", ""));
    }

    private static Optional<String> wordAfter(String word, String text) {
        List<String> words = List.of(text.split("\\s+"));
        int index = words.indexOf(word);
        return index < 0 ? Optional.empty() : words.stream().skip(index + 1L).findFirst();
    }
}
