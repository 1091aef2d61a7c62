package dev.vt.agent.bench;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.agent.actor.Timeline;
import dev.vt.agent.boot.StandbyShape;
import dev.vt.agent.link.NodeIdentity;
import dev.vt.agent.network.HostNetwork;
import dev.vt.agent.node.Agent;
import dev.vt.agent.node.AgentOptions;
import dev.vt.agent.node.NodeDrivers;
import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.api.node.NodePlan.DesiredState;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.images.ImageConfig;
import dev.vt.images.RegistryCredentials;
import dev.vt.images.rootfs.ImageCache;
import dev.vt.images.rootfs.ImageRequest;
import dev.vt.images.rootfs.RootFilesystem;
import dev.vt.images.rootfs.UserTable;
import dev.vt.kernel.Json;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDrivers;
import dev.vt.runtime.VmSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Measures the time from plan to {@code started}, by phase, for cold boots, snapshot restores and standby VMs, and then
 * the host memory used by an idle 128 MiB VM.
 *
 * <p>It uses the agent's real start path with a tap, a scratch disk and a cached image, and starts one instance at a
 * time with 1 vCPU and 256 MiB. The duration of a phase is the time since the previous mark.
 */
final class BootBench implements AutoCloseable {
    private static final long MEMORY = 256L << 20;
    private static final long SMALL_MEMORY = 128L << 20;
    /** The default scratch disk size of an instance. */
    private static final long SCRATCH = 4L << 30;

    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    /** The last instance of a series must run this long, to prove that the workload does not exit immediately. */
    private static final Duration MIN_UPTIME = Duration.ofSeconds(2);

    private static final List<String> PHASES =
            List.of("image", "rootfs", "devices", "vmm", "hello", "config", "started");
    private static final String DEVICE = "vtwgbench";
    private static final String DIGEST = "sha256:" + "0".repeat(64);

    private final Path data;
    private final VmDriver driver;
    private final Agent agent;
    private static int instances;
    private static long cursor;

    private BootBench(Setup setup, List<StandbyShape> standbys) throws IOException {
        AgentOptions options = new AgentOptions(
                setup.data(),
                setup.run(),
                List.of(),
                setup.bundle(),
                List.of(setup.driver()),
                true,
                true,
                false,
                DEVICE,
                AgentOptions.defaultPools(setup.data()),
                standbys);
        VmDrivers drivers = NodeDrivers.open(options);
        this.data = setup.data();
        this.driver = drivers.offered().getFirst();
        this.agent = new Agent(
                options,
                new NodeIdentity("node_bench", "clu_bench", "", ""),
                new Agent.Parts(
                        drivers,
                        new OneImage(setup.image()),
                        Timeline.system(),
                        server -> {
                            throw new IOException("the benchmark has no server");
                        },
                        () -> {},
                        Map::of));
        agent.start();
        agent.network().orElseThrow().apply(network(), ++cursor);
    }

    /** Also stops the VM of an interrupted measurement, which would otherwise outlive the agent. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        try {
            agent.instances().absentExcept(Set.of());
            String id = "inst_%026d".formatted(instances);
            await("the last VM to stop", () -> !record(id).has("phase") || isStopped(id));
        } catch (IOException e) {
            throw new UncheckedIOException("a benchmark VM may still be running", e);
        } catch (InterruptedException e) {
            interrupted = true;
        } finally {
            agent.close();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private boolean isStopped(String id) throws IOException {
        return record(id).path("phase").asText().equalsIgnoreCase("stopped");
    }

    /**
     * The parameters of a benchmark run.
     *
     * @param image a squashfs root file system with {@code /bin/sleep}
     * @param data an empty directory on a disk
     * @param run an empty directory on a tmpfs that other users can traverse
     * @param starts the number of starts of each kind
     */
    record Setup(Path bundle, String driver, Path image, Path data, Path run, int starts) {}

    /** @return the host memory used by an idle 128 MiB VM, in bytes */
    static long run(Setup setup, Consumer<BootFigures> each) throws IOException, InterruptedException {
        long idle;
        try {
            try (BootBench bench = new BootBench(setup, List.of())) {
                bench.measure("cold", 1); // warms the page cache
                each.accept(BootFigures.of("cold", bench.measure("cold", setup.starts())));
                idle = bench.idleMemory();
                if (setup.driver().equals("container")) {
                    return idle; // containers have no snapshots
                }
                bench.measure("snapshot", 1); // this cold boot triggers the snapshot
                bench.awaitSnapshot(setup.bundle());
                each.accept(BootFigures.of("snapshot", bench.measure("snapshot", setup.starts())));
            }
            try (BootBench bench = new BootBench(setup, List.of(StandbyShape.parse("memory=256Mi")))) {
                bench.measure("standby", 1);
                each.accept(BootFigures.of("standby", bench.measure("standby", setup.starts())));
            }
        } finally {
            boolean interrupted = Thread.interrupted(); // clear the flag so that the commands run
            HostNetwork.release("node_bench", network().address(), DEVICE, setup.run());
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        return idle;
    }

    private List<Map<String, Long>> measure(String start, int starts) throws IOException, InterruptedException {
        List<Map<String, Long>> all = new ArrayList<>();
        for (int i = 0; i < starts; i++) {
            String id = "inst_%026d".formatted(++instances);
            boolean standby = start.equals("standby");
            if (standby) {
                await("a standby VM", () -> agent.standbys().counts().waiting() > 0);
            }
            begin(id, standby ? "snapshot" : start, MEMORY);
            JsonNode marks = awaitMarks(id);
            Map<String, Long> phases = new LinkedHashMap<>();
            long before = 0;
            for (String phase : PHASES) {
                phases.put(phase, marks.path(phase).asLong() - before);
                before = marks.path(phase).asLong();
            }
            phases.put("total", before);
            phases.putAll(guestSteps(marks));
            all.add(phases);
            if (i == starts - 1) {
                Thread.sleep(MIN_UPTIME);
                requireNotEnded(id);
            }
            end(id);
        }
        return all;
    }

    private void begin(String id, String start, long memory) {
        agent.instances()
                .desire(new Assignment(id, 1, DesiredState.RUNNING, 0, workload(id, driver.name(), start, memory)));
    }

    private void end(String id) throws IOException, InterruptedException {
        agent.instances().absentExcept(Set.of());
        await("stopped", () -> isStopped(id));
    }

    /** Returns the resident memory of an idle VM once it stops growing. */
    private long idleMemory() throws IOException, InterruptedException {
        String id = "inst_%026d".formatted(++instances);
        begin(id, "cold", SMALL_MEMORY);
        awaitMarks(id);
        long before = 0;
        for (long now = driver.stats(id).residentBytes();
                now > before + (1 << 20);
                now = driver.stats(id).residentBytes()) {
            before = now;
            TimeUnit.SECONDS.sleep(2);
        }
        long resident = driver.stats(id).residentBytes();
        end(id);
        return resident;
    }

    /**
     * Returns the duration of each step of init, by the guest's clock. The first mark (identity or kernel) is the
     * origin.
     */
    private static Map<String, Long> guestSteps(JsonNode marks) {
        Map<String, Long> at = new LinkedHashMap<>();
        marks.properties().stream()
                .filter(mark -> mark.getKey().startsWith("guest."))
                .sorted(Comparator.<Map.Entry<String, JsonNode>>comparingLong(
                                mark -> mark.getValue().asLong())
                        .thenComparing(mark -> !mark.getKey().equals("guest.identity")))
                .forEach(mark -> at.put(mark.getKey(), mark.getValue().asLong()));
        Map<String, Long> steps = new LinkedHashMap<>();
        long before = -1;
        for (Map.Entry<String, Long> mark : at.entrySet()) {
            if (before >= 0) {
                steps.put(mark.getKey(), mark.getValue() - before);
            }
            before = mark.getValue();
        }
        return steps;
    }

    private JsonNode awaitMarks(String id) throws InterruptedException, IOException {
        await("started", () -> {
            requireNotEnded(id);
            return marks(id).has("started");
        });
        return marks(id);
    }

    private void requireNotEnded(String id) throws IOException {
        if (Set.of("stopped", "failed").contains(record(id).path("phase").asText())) {
            throw new IOException(
                    "the workload exited, so nothing was measured; check that /bin/sleep in the image runs");
        }
    }

    private JsonNode marks(String id) throws IOException {
        return record(id).path("boot").path("marks");
    }

    /** Reads the instance's state file, which the agent replaces atomically. */
    private JsonNode record(String id) throws IOException {
        Path file = data.resolve("objects").resolve("instance").resolve(id + ".json");
        return Files.exists(file) ? Json.parse(Files.readAllBytes(file)) : Json.object();
    }

    private void awaitSnapshot(Path bundle) throws InterruptedException, IOException {
        Path nothing = Path.of("/dev/null");
        VmSpec shape = new VmSpec(
                "shape",
                "",
                bundle,
                1,
                MEMORY,
                50,
                List.of(
                        new VmSpec.Disk(nothing, true, "root", false),
                        new VmSpec.Disk(nothing, VmSpec.Format.RAW, false, "scratch", true, SCRATCH)),
                List.of(new VmSpec.Nic("", "", 1420)),
                Map.of());
        await(
                "a snapshot",
                () -> driver.baseSnapshot(shape).isPresent() && driver.list().isEmpty());
    }

    private interface Condition {
        boolean holds() throws IOException;
    }

    private static void await(String what, Condition condition) throws InterruptedException, IOException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!condition.holds()) {
            if (System.nanoTime() > deadline) {
                throw new IOException("timed out waiting for " + what);
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    /** Returns the network of a single node without peers or policies. */
    private static NodeNetwork network() {
        return new NodeNetwork(
                "fd00:7674:b::/64",
                "fd00:7674:b::1",
                "fd00:7674:b:0:100::/80",
                new NodeNetwork.Settings(51820, 1420, 5, 3, 6, 5, 2, 10_000, 500),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    private static WorkloadSpec workload(String id, String driver, String start, long memory) {
        return new WorkloadSpec(
                "v1",
                "org_bench",
                "app_bench",
                "env_bench",
                "web",
                id,
                "rel_bench",
                null,
                "sha256:m",
                "sha256:g",
                "sha256:s-" + id,
                new WorkloadSpec.Image("bench:v1", "registry.bench/app", null, DIGEST, "linux", "amd64"),
                new WorkloadSpec.Process(List.of("/bin/sleep", "1000000"), null, Map.of(), null, List.of()),
                new WorkloadSpec.Resources(500, memory, SCRATCH, 1, 50),
                new WorkloadSpec.Network("fd00:7674:b:0:100::1", "fe80::1", 1420, List.of(), List.of(), List.of()),
                null,
                null,
                List.of(),
                new WorkloadSpec.Lifecycle("KILL", 1, "never", 0, 2),
                new WorkloadSpec.Boot(driver, null, start));
    }

    /** An image cache that always returns the same image. */
    private record OneImage(Path path) implements ImageCache {
        @Override
        public RootFilesystem rootfs(ImageRequest request, RegistryCredentials credentials) {
            return new RootFilesystem(
                    path,
                    "squashfs",
                    "0".repeat(64),
                    1,
                    new ImageConfig(
                            "linux", "amd64", List.of(), List.of("/bin/sleep"), List.of(), "/", "", null, List.of()),
                    UserTable.parse(new byte[0], new byte[0]));
        }

        @Override
        public void pin(String owner, String digest) {}

        @Override
        public void unpin(String owner) {}
    }
}
