package dev.vt.agent.lease;

import dev.vt.runtime.host.HostException;
import dev.vt.runtime.host.ProcessIdentity;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Controls the guard: a shell process that outlives the agent and kills VMs at a deadline. {@code guard.sh} describes
 * the files that the two share. One call at a time.
 */
final class VmGuard {
    private static final Logger log = LoggerFactory.getLogger(VmGuard.class);
    private static final Duration START_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration POLL = Duration.ofMillis(10);

    private final Path directory;
    private final String hostBootId;
    private final Supplier<List<Path>> cgroup;
    private String written = "";

    /**
     * @param directory in the agent's run directory; created on first use
     * @param cgroup creates the guard's cgroup and returns its {@code cgroup.procs} files
     */
    VmGuard(Path directory, String hostBootId, Supplier<List<Path>> cgroup) {
        this.cgroup = cgroup;
        this.directory = directory;
        this.hostBootId = hostBootId;
    }

    /** Returns the deadline that an earlier agent set under these terms since the host booted. */
    OptionalLong deadline(int termsVersion) {
        try {
            String[] head = Files.readString(directory.resolve("lease")).split("\\s+");
            return head[0].equals(hostBootId) && Integer.parseInt(head[1]) == termsVersion
                    ? OptionalLong.of(Long.parseLong(head[2]))
                    : OptionalLong.empty();
        } catch (NoSuchFileException e) {
            return OptionalLong.empty();
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException e) {
            log.warn("the guard's lease file is unreadable", e);
            return OptionalLong.empty();
        }
    }

    /**
     * When this returns, a guard is running that kills these processes at the deadline.
     *
     * @param processes by VM id
     */
    void enforce(int termsVersion, long deadline, Map<String, ProcessIdentity> processes)
            throws IOException, InterruptedException {
        StringBuilder text = new StringBuilder(hostBootId + " " + termsVersion + " " + deadline + "\n");
        processes.forEach(
                (vmId, process) -> text.append(vmId + " " + process.pid() + " " + process.startTicks() + "\n"));
        if (!written.contentEquals(text) || !Files.exists(directory.resolve("lease"))) {
            replace("lease", text.toString().getBytes(StandardCharsets.US_ASCII));
            written = text.toString();
        }
        if (!processes.isEmpty() && process().isEmpty()) {
            start(processes);
        }
    }

    /** Returns the running guard. */
    Optional<ProcessIdentity> process() throws IOException {
        try {
            String stat = Files.readString(directory.resolve("guard"), StandardCharsets.ISO_8859_1);
            return stat.endsWith("\n")
                    ? Optional.of(ProcessIdentity.parse(stat.strip(), hostBootId))
                            .filter(ProcessIdentity::isAlive)
                    : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    private void start(Map<String, ProcessIdentity> processes) throws IOException, InterruptedException {
        try (InputStream script = Objects.requireNonNull(VmGuard.class.getResourceAsStream("guard.sh"))) {
            replace("guard.sh", script.readAllBytes());
        }
        Path output = directory.resolve("guard.log");
        // In a session of its own, signals to the agent's process group do not reach it.
        new ProcessBuilder(
                        "setsid",
                        "--fork",
                        "bash",
                        directory.resolve("guard.sh").toString(),
                        directory.toString())
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
                .redirectErrorStream(true)
                .start();
        long giveUpAt = System.nanoTime() + START_TIMEOUT.toNanos();
        while (process().isEmpty() && processes.values().stream().anyMatch(ProcessIdentity::isAlive)) {
            if (System.nanoTime() - giveUpAt > 0) {
                throw new IOException("the guard did not start; see " + output);
            }
            Thread.sleep(POLL);
        }
        process().ifPresent(this::leaveAgentCgroup);
        log.info("vm guard started vms={}", processes.keySet());
    }

    /** Like the VMs, the guard must not be affected when the agent's whole service is killed or frozen. */
    private void leaveAgentCgroup(ProcessIdentity guard) {
        try {
            for (Path procs : cgroup.get()) {
                Files.writeString(procs, Long.toString(guard.pid()));
            }
        } catch (IOException | HostException e) {
            log.warn("the vm guard stays in the agent's cgroup; do not kill or freeze the agent's service", e);
        }
    }

    private void replace(String name, byte[] content) throws IOException {
        Files.createDirectories(directory);
        Path fresh = Files.write(directory.resolve(name + ".new"), content);
        Files.move(fresh, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }
}
