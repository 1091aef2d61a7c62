package dev.vt.agent.node;

import dev.vt.agent.pool.Pool;
import dev.vt.api.node.Inventory;
import dev.vt.api.node.RunOnce;
import dev.vt.runtime.DriverFacts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What this node has, read from the host each time. */
final class Inventories {
    private Inventories() {}

    /**
     * @param drivers what their self-tests measured; those that cannot run here are left out
     * @param standbyBytes of memory that VMs take which wait to become instances: nobody else is placed there
     */
    static Inventory read(Path dataDir, List<DriverFacts> drivers, List<Pool> pools, long standbyBytes) {
        List<DriverFacts> usable =
                drivers.stream().filter(facts -> facts.unusableReason() == null).toList();
        return new Inventory(
                Runtime.getRuntime().availableProcessors() * 1000,
                // Of what is said, a part stays with the system (scheduler.md §2): so this is more than they take.
                Math.max(0, memoryBytes() - standbyBytes * 20 / 19),
                diskBytes(dataDir),
                System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64",
                usable.stream().anyMatch(facts -> facts.accelerator().equals("kvm")),
                usable.stream().map(Inventories::driver).toList(),
                pools.stream().map(Inventories::pool).toList());
    }

    private static Inventory.Pool pool(Pool pool) {
        Pool.Facts facts = pool.facts();
        return new Inventory.Pool(pool.name(), facts.kind(), facts.method(), facts.capacityBytes(), facts.degraded());
    }

    private static Inventory.Driver driver(DriverFacts facts) {
        return new Inventory.Driver(
                facts.driver(),
                facts.version(),
                facts.isolation(),
                facts.accelerator(),
                facts.overheadBytes(),
                facts.maxDisks(),
                Stream.concat(facts.capabilities().stream(), Stream.of(RunOnce.CAPABILITY))
                        .toList());
    }

    static long memoryBytes() {
        return memory("MemTotal:");
    }

    /** What new processes could have without anything being swapped out. */
    static long availableMemoryBytes() {
        return memory("MemAvailable:");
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
