package dev.vt.agent.node;

import dev.vt.agent.boot.StandbyShape;
import dev.vt.identity.ServerAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * How {@code vt agent run} was called.
 *
 * @param dataDir identity, plan, object files, image cache, logs: survives a reboot
 * @param runDir sockets and secrets: may be lost with the host
 * @param drivers that take new VMs: {@code firecracker}, {@code qemu}, {@code container}; or {@code sim} alone
 * @param allowEmulation whether tenants' guests may run under TCG (RT14)
 * @param allowWeakIsolation whether tenants may run in containers (RT14)
 * @param stopVmsOnExit SIGTERM also stops the VMs; otherwise they outlive the agent (RT2)
 * @param overlayDevice interface name of the mesh (network.md O1)
 * @param pools directories of volumes by name (storage.md §2)
 * @param standbys VMs that wait here for instances to become (RT37)
 */
public record AgentOptions(
        Path dataDir,
        Path runDir,
        List<ServerAddress> servers,
        Path kernelBundle,
        List<String> drivers,
        boolean allowEmulation,
        boolean allowWeakIsolation,
        boolean stopVmsOnExit,
        String overlayDevice,
        Map<String, Path> pools,
        List<StandbyShape> standbys) {
    public AgentOptions {
        dataDir = dataDir.toAbsolutePath();
        runDir = runDir.toAbsolutePath();
        kernelBundle = kernelBundle.toAbsolutePath();
        servers = List.copyOf(servers);
        drivers = List.copyOf(drivers);
        standbys = List.copyOf(standbys);
        Map<String, Path> named = new TreeMap<>();
        pools.forEach((name, directory) -> named.put(name, directory.toAbsolutePath()));
        pools = Map.copyOf(named);
    }

    public AgentOptions(
            Path dataDir,
            Path runDir,
            List<ServerAddress> servers,
            Path kernelBundle,
            List<String> drivers,
            boolean allowEmulation,
            boolean allowWeakIsolation,
            boolean stopVmsOnExit,
            String overlayDevice,
            Map<String, Path> pools) {
        this(
                dataDir,
                runDir,
                servers,
                kernelBundle,
                drivers,
                allowEmulation,
                allowWeakIsolation,
                stopVmsOnExit,
                overlayDevice,
                pools,
                List.of());
    }

    /** Whether there are VMs with network devices at all. */
    boolean hasNetwork() {
        return !drivers.contains("sim");
    }

    /** The pools of a node that names none: {@code default}, beside everything else it keeps. */
    public static Map<String, Path> defaultPools(Path dataDir) {
        return Map.of("default", dataDir.resolve("volumes"));
    }

    Path objects() {
        return dataDir.resolve("objects");
    }

    Path objectFiles() {
        return objects().resolve("instance");
    }
}
