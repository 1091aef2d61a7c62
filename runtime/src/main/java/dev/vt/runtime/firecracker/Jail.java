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
 * The chroot directory of one VM, at the path that the jailer expects, and the mounts that {@code launch.sh} makes in
 * it. The host sees empty files there; the images are visible only in the VM's mount namespace.
 */
final class Jail {
    static final String KERNEL = "/kernel";
    static final String INITRD = "/initrd";
    static final String STATE = "/state";
    static final String MEMORY = "/memory";
    static final String LOG = "/log";
    static final String METRICS = "/metrics";
    /** The files that the VMM writes for a snapshot. */
    static final String SAVED_STATE = "saved-state";

    static final String SAVED_MEMORY = "saved-memory";

    /** The jailer names the directory after the program. */
    private static final String PROGRAM = "firecracker";

    private final String id;
    private final Path home;

    /** @throws VmDriverException permanent, {@code config_invalid}, if the jailer would reject the id */
    Jail(Path jailDir, String vmId) {
        this.id = vmId.replace('_', '-');
        if (!id.matches("[A-Za-z0-9-]{1,64}")) {
            throw new VmDriverException(
                    Kind.PERMANENT, "config_invalid", "the VM id is not a valid jail id: " + vmId, null);
        }
        this.home = jailDir.resolve(PROGRAM).resolve(id);
    }

    static String disk(int index) {
        return "/disk" + index;
    }

    /** Returns the id that the jailer and Firecracker use. */
    String id() {
        return id;
    }

    Path root() {
        return home.resolve("root");
    }

    /** The shared files that a VM boots or is restored from. */
    record Source(Map<String, Path> files) {
        static Source boot(Path kernel, Path initrd) {
            return new Source(Map.of(KERNEL, kernel, INITRD, initrd));
        }

        static Source saved(Path state, Path memory) {
            return new Source(Map.of(STATE, state, MEMORY, memory));
        }
    }

    /**
     * Creates the directory.
     *
     * @param runDir the VM's directory of pipes and sockets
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

    /** Removes the directory if it exists. The VM's process must have exited. */
    void remove() throws IOException {
        FileTrees.delete(home);
    }
}
