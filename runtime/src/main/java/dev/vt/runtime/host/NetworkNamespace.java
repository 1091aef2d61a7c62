package dev.vt.runtime.host;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs commands in a network namespace (network_namespaces(7)): this process's own, or a named one of {@code ip netns},
 * which lets several nodes run on one machine.
 *
 * @param name empty for this process's own
 */
public record NetworkNamespace(String name) {
    public static final NetworkNamespace OWN = new NetworkNamespace("");

    private static final Path DEVICES = Path.of("/sys/class/net");
    /** Listings of devices and rules need about a kilobyte per guest. */
    private static final int MAX_OUTPUT_BYTES = 64 << 20;

    /** Like {@link HostCommand#run(List)}, in this namespace. */
    public String run(String... argv) {
        return HostCommand.run(command(argv), "", MAX_OUTPUT_BYTES);
    }

    /** Like {@link HostCommand#run(List, String)}, in this namespace. */
    public String run(List<String> argv, String input) {
        return HostCommand.run(command(argv.toArray(String[]::new)), input, MAX_OUTPUT_BYTES);
    }

    /** Returns the command line that runs {@code argv} in this namespace. */
    public List<String> command(String... argv) {
        List<String> out = new ArrayList<>();
        if (!name.isEmpty()) {
            out.addAll(List.of("ip", "netns", "exec", name));
        }
        out.addAll(List.of(argv));
        return out;
    }

    public boolean hasDevice(String device) {
        if (name.isEmpty()) {
            return Files.exists(DEVICES.resolve(device));
        }
        // /sys shows the namespace's devices only to a process started inside it.
        try {
            run("test", "-e", DEVICES.resolve(device).toString());
            return true;
        } catch (HostCommand.CommandException absent) {
            return false;
        }
    }

    /** Removes a device. Succeeds if it does not exist or is removed concurrently. */
    public void removeDevice(String device) {
        if (!hasDevice(device)) {
            return;
        }
        try {
            run("ip", "link", "del", "dev", device);
        } catch (HostCommand.CommandException e) {
            if (hasDevice(device)) {
                throw e;
            }
        }
    }
}
