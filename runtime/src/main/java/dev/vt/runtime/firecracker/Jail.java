package dev.vt.runtime.firecracker;

import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.host.FileTrees;
import dev.vt.runtime.host.Fstab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * One VM's root directory, where the jailer looks for it, and what {@code launch.sh} mounts into it. The host sees empty files there; only
 * the VM's own mount namespace has the images.
 */
final class Jail {
    static final String KERNEL = "/kernel";
    static final String INITRD = "/initrd";
    static final String STATE = "/state";
    static final String MEMORY = "/memory";
    static final String LOG = "/log";
    static final String METRICS = "/metrics";
    /** What the VMM writes when it is told to save itself. */
    static final String SAVED_STATE = "saved-state";

    static final String SAVED_MEMORY = "saved-memory";

    /** The jailer names the directory after the program. */
    private static final String PROGRAM = "firecracker";

    private final String id;
    private final Path home;

    /** @throws VmDriverException permanent, {@code config_invalid}, if the jailer would not take the id */
    Jail(Path jailDir, String vmId) {
        this.id = vmId.replace('_', '-');
        if (!id.matches("[A-Za-z0-9-]{1,64}")) {
            throw new VmDriverException(Kind.PERMANENT, "config_invalid", "no id for a jail: " + vmId, null);
        }
        this.home = jailDir.resolve(PROGRAM).resolve(id);
    }

    static String disk(int index) {
        return "/disk" + index;
    }

    /** As the jailer and Firecracker know it. */
    String id() {
        return id;
    }

    Path root() {
        return home.resolve("root");
    }

    /** What the machine starts from: files that others start from too. */
    record Source(Map<String, Path> files) {
        static Source boot(Path kernel, Path initrd) {
            return new Source(Map.of(KERNEL, kernel, INITRD, initrd));
        }

        static Source saved(Path state, Path memory) {
            return new Source(Map.of(STATE, state, MEMORY, memory));
        }
    }

    /**
     * Makes the directory.
     *
     * @param runDir of the VM: its pipes and sockets
     * @return the mounts, in the form of fstab(5)
     */
    String make(VmSpec spec, Source source, Path runDir) throws IOException {
        FileTrees.delete(home);
        Files.createDirectories(root().resolve("v"));
        Map<String, String> mounts = new LinkedHashMap<>();
        source.files().forEach((name, file) -> mounts.put(name, line(file, name, true)));
        for (int i = 0; i < spec.disks().size(); i++) {
            VmSpec.Disk disk = spec.disks().get(i);
            mounts.put(disk(i), line(disk.path(), disk(i), disk.readOnly()));
        }
        for (String pipe : new String[] {LOG, METRICS}) {
            mounts.put(pipe, line(runDir.resolve(pipe.substring(1)), pipe, false));
        }
        for (String name : mounts.keySet()) {
            Files.createFile(root().resolve(name.substring(1)));
        }
        mounts.put("/v", line(runDir.resolve("v"), "/v", false));
        return String.join("", mounts.values());
    }

    private String line(Path file, String name, boolean readOnly) {
        return Fstab.line(file, root().resolve(name.substring(1)), readOnly ? "bind,ro" : "bind");
    }

    /** The VM's process must have ended. Fine if it is not there. */
    void remove() throws IOException {
        FileTrees.delete(home);
    }
}
