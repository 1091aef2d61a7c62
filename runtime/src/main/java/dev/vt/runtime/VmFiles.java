package dev.vt.runtime;

import dev.vt.kernel.Json;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.host.FileTrees;
import dev.vt.runtime.host.ProcessIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files that let a restarted agent adopt a driver's VMs. Each VM has a state directory with its spec, which
 * survives a host reboot, and a run directory with its sockets and process file, which does not. Thread-safe, with one
 * call per VM at a time.
 */
public final class VmFiles {
    private static final Logger log = LoggerFactory.getLogger(VmFiles.class);
    private static final String SAVED = "vm.json";
    private static final int PROCESS_FILE_READS = 20;
    private static final int MAX_OUTPUT = 400;

    private final Path stateDir;
    private final Path runDir;
    private final Path bundle;

    /**
     * Creates both directories.
     *
     * @param runPermissions of {@code runDir}; {@code rwx--x--x} lets the VMs' own users reach their sockets
     * @param bundle the kernel bundle assumed for a VM without readable state
     */
    public VmFiles(Path stateDir, Path runDir, String runPermissions, Path bundle) throws IOException {
        this.stateDir = stateDir;
        this.runDir = runDir;
        this.bundle = bundle;
        FileTrees.makeDirectory(stateDir, "rwx------");
        FileTrees.makeDirectory(runDir, runPermissions);
    }

    /** Returns the directory with a VM's sockets and process file. */
    public Path run(String id) {
        return runDir.resolve(id);
    }

    private Path state(String id) {
        return stateDir.resolve(id);
    }

    /** Returns the ids of all VMs that have a state or run directory. */
    public Set<String> ids() {
        Set<String> ids = new TreeSet<>();
        for (Path parent : List.of(stateDir, runDir)) {
            try (Stream<Path> entries = Files.list(parent)) {
                entries.filter(entry -> Files.isDirectory(entry))
                        .map(path -> path.getFileName().toString())
                        .filter(name -> !name.startsWith("."))
                        .forEach(ids::add);
            } catch (IOException e) {
                throw new VmDriverException(Kind.TRANSIENT, "api", "could not list saved VMs", e);
            }
        }
        return ids;
    }

    /** Saves a VM's state without syncing, because a power loss also ends the VM. */
    public void save(SavedVm saved) throws IOException {
        Path state = state(saved.spec().id());
        FileTrees.makeDirectory(state, "rwx------");
        FileTrees.write(state.resolve(SAVED), Json.bytes(saved.toJson()));
    }

    /**
     * Moves the files of a standby VM to its new id. After a crash partway through, the process belongs to exactly one
     * of the two ids, and the other may remain without a process.
     */
    public void move(String standbyId, SavedVm now) throws IOException {
        save(now);
        Files.move(run(standbyId), run(now.spec().id()), StandardCopyOption.ATOMIC_MOVE);
        FileTrees.delete(state(standbyId));
    }

    /** Loads a VM's saved state, or returns {@link #unknown} if it is unreadable. */
    public SavedVm load(String id) {
        try {
            return SavedVm.fromJson(Json.parse(Files.readAllBytes(state(id).resolve(SAVED))));
        } catch (IOException | IllegalArgumentException e) {
            log.warn("vm without readable state vm={}", id, e);
            return unknown(id);
        }
    }

    /** Returns a placeholder that is only sufficient to destroy the VM. */
    public SavedVm unknown(String id) {
        return new SavedVm(new VmSpec(id, "", bundle, 1, 0, 100, List.of(), List.of(), Map.of()), -1);
    }

    /** The process that was started for this VM, whether or not it still runs. */
    public Optional<ProcessIdentity> process(String id) {
        for (int attempt = 0; ; attempt++) {
            try {
                List<String> lines = Files.readAllLines(run(id).resolve("process"));
                if (lines.size() < 2 && attempt < PROCESS_FILE_READS) {
                    Thread.sleep(10); // the launcher is writing it
                    continue;
                }
                return Optional.of(
                        ProcessIdentity.parse(lines.get(0), lines.get(1).strip()));
            } catch (NoSuchFileException e) {
                return Optional.empty();
            } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
                log.error("process file is not readable vm={}", id, e);
                return Optional.empty();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return Optional.empty();
            }
        }
    }

    /** Returns the end of a file in the VM's run directory as one line, or an empty string if it is unreadable. */
    public String output(String id, String file) {
        try {
            String text = Files.readString(run(id).resolve(file), StandardCharsets.UTF_8)
                    .strip()
                    .replace('\n', ' ');
            return text.length() > MAX_OUTPUT ? text.substring(text.length() - MAX_OUTPUT) : text;
        } catch (IOException e) {
            return "";
        }
    }

    public void delete(String id) throws IOException {
        FileTrees.delete(run(id));
        FileTrees.delete(state(id));
    }
}
