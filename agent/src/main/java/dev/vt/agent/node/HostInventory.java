package dev.vt.agent.node;

import dev.vt.agent.pool.Pool;
import dev.vt.api.node.DataDisk;
import dev.vt.api.node.GuestSetup;
import dev.vt.api.node.Inventory;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.node.RunOnce;
import dev.vt.api.node.SleepStatus;
import dev.vt.api.node.VmBackupJob;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.kernel.SharedVolumes;
import dev.vt.runtime.DriverFacts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads the node's inventory (CPUs, memory, disks, drivers) from the host. Nothing is cached. */
final class HostInventory {
    private HostInventory() {}

    /**
     * @param drivers the results of the drivers' self-tests; unusable drivers are omitted
     * @param standbyBytes the memory reserved for standby VMs, which the scheduler must not allocate
     */
    static Inventory read(Path dataDir, List<DriverFacts> drivers, List<Pool> pools, long standbyBytes) {
        List<DriverFacts> usable =
                drivers.stream().filter(facts -> facts.unusableReason() == null).toList();
        return new Inventory(
                Runtime.getRuntime().availableProcessors() * 1000,
                // The scheduler sets aside 5 % of the reported memory, so scale the standby reservation by 20/19.
                Math.max(0, memoryBytes() - standbyBytes * 20 / 19),
                diskBytes(dataDir),
                System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64",
                usable.stream().anyMatch(facts -> facts.accelerator().equals("kvm")),
                usable.stream().map(HostInventory::driver).toList(),
                pools.stream().map(HostInventory::pool).toList());
    }

    private static Inventory.Pool pool(Pool pool) {
        Pool.Facts facts = pool.facts();
        return new Inventory.Pool(
                pool.name(),
                facts.kind(),
                facts.method(),
                facts.capacityBytes(),
                facts.degraded(),
                pool.id().orElse(null));
    }

    private static Inventory.Driver driver(DriverFacts facts) {
        return new Inventory.Driver(
                facts.driver(),
                facts.version(),
                facts.isolation(),
                facts.accelerator(),
                facts.overheadBytes(),
                facts.maxDisks(),
                Stream.concat(
                                facts.capabilities().stream(),
                                Stream.of(
                                        RunOnce.CAPABILITY,
                                        WorkloadSpec.Secrets.SUBSTITUTION_CAPABILITY,
                                        VmBackupJob.CAPABILITY,
                                        DataDisk.CAPABILITY,
                                        SharedVolumes.BINDS_CAPABILITY,
                                        SharedVolumes.CLIENT_CAPABILITY,
                                        GuestSetup.CAPABILITY,
                                        PlannedVm.SNAPSHOT_MIGRATION,
                                        WorkloadSpec.STACK_CAPABILITY,
                                        SleepStatus.CAPABILITY))
                        .toList());
    }

    static long memoryBytes() {
        return memory("MemTotal:");
    }

    /** Returns the memory available to new processes without swapping. */
    static long availableMemoryBytes() {
        return memory("MemAvailable:");
    }

    static long usedMemoryBytes() {
        return memory("MemTotal:") - availableMemoryBytes();
    }

    private static long memory(String word) {
        try {
            return Files.readAllLines(Path.of("/proc/meminfo")).stream()
                    .filter(line -> line.startsWith(word))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024)
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("/proc/meminfo lacks " + word));
        } catch (IOException e) {
            throw new UncheckedIOException("could not read the memory size", e);
        }
    }

    private static long diskBytes(Path dataDir) {
        try {
            return Files.getFileStore(dataDir).getTotalSpace();
        } catch (IOException e) {
            throw new UncheckedIOException("could not read the disk size", e);
        }
    }
}
