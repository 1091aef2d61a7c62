package dev.vt.runtime.container;

import dev.vt.kernel.Json;
import dev.vt.runtime.host.FileTrees;
import dev.vt.runtime.host.HostCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an OCI runtime through the command line that {@code runc} and {@code crun} share. Calls throw
 * {@link HostCommand.CommandException} if the runtime fails.
 *
 * @param binary looked up in {@code PATH}
 * @param root the runtime's state directory
 */
record OciRuntime(String binary, Path root) {
    private static final Logger log = LoggerFactory.getLogger(OciRuntime.class);

    /**
     * Returns the command that creates a container from the bundle in the current directory. Its process inherits
     * descriptor 3 and waits for {@link #start}.
     */
    List<String> createCommand(String id) {
        return command("create", "--bundle", ".", "--pid-file", "pid", "--preserve-fds", "1", id);
    }

    void start(String id) {
        HostCommand.run(command("start", id));
    }

    void pause(String id) {
        HostCommand.run(command("pause", id));
    }

    void resume(String id) {
        HostCommand.run(command("resume", id));
    }

    boolean knows(String id) {
        return Files.isDirectory(root.resolve(id));
    }

    /** Kills the container and removes its cgroups. The cgroups of a partly created container are left behind. */
    void delete(String id) throws IOException {
        try {
            HostCommand.run(command("delete", "--force", id));
        } catch (HostCommand.CommandException e) {
            // The runtime was killed while creating the container and cannot read its own state.
            log.warn("runtime could not delete a container runtime={} vm={}", binary, id, e);
            FileTrees.delete(root.resolve(id));
        }
    }

    /** {@code created}, {@code running}, {@code paused} or {@code stopped}. */
    String status(String id) {
        return Json.parse(HostCommand.run(command("state", id))).path("status").asText();
    }

    /** For example {@code crun 1.8.1}; empty if it is not installed. */
    Optional<String> version() {
        try {
            String first = HostCommand.run(List.of(binary, "--version"))
                    .lines()
                    .findFirst()
                    .orElse("");
            return Optional.of(first.replace("version ", ""));
        } catch (HostCommand.CommandException e) {
            return Optional.empty();
        }
    }

    private List<String> command(String... words) {
        List<String> argv = new ArrayList<>(List.of(binary, "--root", root.toString()));
        argv.addAll(List.of(words));
        return argv;
    }
}
