package dev.vt.agent.node;

import dev.vt.agent.boot.StandbyShape;
import dev.vt.identity.ServerAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The validated options of {@code vt agent run}.
 *
 * @param dataDir holds the identity, plan, object files, image cache and logs; must survive a reboot
 * @param runDir holds sockets and secrets; may be lost at a reboot
 * @param drivers the drivers for new VMs: {@code firecracker}, {@code qemu}, {@code container}; or only {@code sim}
 * @param allowEmulation whether tenants' guests may run under TCG
 * @param allowWeakIsolation whether tenants' workloads may run in containers
 * @param stopVmsOnExit whether SIGTERM also stops the VMs; otherwise they outlive the agent
 * @param overlayDevice the interface name of the WireGuard mesh
 * @param pools the directories of the storage pools, by name
 * @param standbys the warm pools of standby VMs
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

    /** Returns whether VMs have network devices, which simulated ones do not. */
    boolean hasNetwork() {
        return !drivers.contains("sim");
    }

    /** Returns the pools of a node that configures none: one named {@code default}, in the data directory. */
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
