package dev.vt.agent.instance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.actor.Supervisor;
import dev.vt.agent.boot.BootException;
import dev.vt.agent.boot.BootResources;
import dev.vt.agent.boot.MemoryBudget;
import dev.vt.agent.boot.SnapshotStarts;
import dev.vt.agent.boot.StandbyShape;
import dev.vt.agent.boot.StandbyVms;
import dev.vt.agent.log.LogLimits;
import dev.vt.agent.log.LogStore;
import dev.vt.agent.sleep.SavedStates;
import dev.vt.agent.sleep.SleepPool;
import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.FakeImages;
import dev.vt.agent.testing.ManualTimeline;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.images.ImageException;
import dev.vt.images.RegistryCredentials;
import dev.vt.images.rootfs.ImageRequest;
import dev.vt.images.rootfs.RootFilesystem;
import dev.vt.runtime.HostVolumes;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDrivers;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.channel.SecretsUnavailableException;
import dev.vt.runtime.sim.SimDriver;
import dev.vt.runtime.sim.SimHost;
import dev.vt.runtime.sim.SimScript;
import dev.vt.runtime.sim.SimTime;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Base class for tests of instances with simulated VMs and a manual clock. */
abstract class SimulatedInstances {
    static final String ID = "inst_00000000000000000000000001";
    static final String OTHER_ID = "inst_00000000000000000000000002";

    @TempDir
    Path directory;

    final ManualTimeline timeline = new ManualTimeline();
    final SimScript script = new SimScript();
    final SimHost host = new SimHost(script, SimTime.real());
    final FakeImages images = new FakeImages();
    private final List<InstanceReport> reports = new CopyOnWriteArrayList<>();
    final Map<String, Optional<String>> probeAnswers = new ConcurrentHashMap<>();
    private final AtomicInteger bootIds = new AtomicInteger();
    final AtomicInteger probes = new AtomicInteger();
    private final AtomicInteger secretTries = new AtomicInteger();
    volatile Optional<String> secretsProblem = Optional.empty();
    volatile String hostBoot = "host-boot-1";
    final FakeSleepNetwork connections = new FakeSleepNetwork();
    Instances instances;
    SnapshotStarts snapshots;
    volatile Path kernel = Path.of("sim");
    volatile Runnable lastBootStep = () -> {};
    StandbyVms standbys;
    List<StandbyShape> standbyShapes = List.of();
    long hostMemory = 1L << 40;
    final AtomicLong freeMemory = new AtomicLong(1L << 40);

    @BeforeEach
    void start() {
        instances = newAgent();
    }

    @AfterEach
    void stop() throws Exception {
        standbys.close();
        instances.close();
    }

    boolean channelOpen() {
        return instances.anyChannel(ID).isPresent();
    }

    int instanceRestarts() {
        return secretTries.get();
    }

    void replaceAgent() throws Exception {
        standbys.close();
        instances.close();
        instances = newAgent();
        assertThat(instances.load()).isEmpty();
    }

    Instances newAgent() {
        SimDriver driver = new SimDriver(host);
        MemoryBudget memory = new MemoryBudget(hostMemory);
        snapshots = new SnapshotStarts(memory);
        BootResources.Network network = new NoNetwork();
        standbys = new StandbyVms(
                standbyShapes,
                new StandbyVms.Parts(
                        VmDrivers.only(driver),
                        network,
                        name -> kernel,
                        memory,
                        snapshots,
                        freeMemory::get,
                        prefix -> prefix + "_" + String.format("%04d", bootIds.incrementAndGet()),
                        timeline));
        new Supervisor(timeline, new Random(1)).start("standby-vms", standbys::run, () -> {});
        BootResources resources = new BootResources(
                VmDrivers.only(driver),
                new BootResources.Images() {
                    @Override
                    public void pin(String instanceId, WorkloadSpec.Image image) {
                        images.pin(instanceId, image.digest());
                    }

                    @Override
                    public RootFilesystem rootfs(String instanceId, String orgId, WorkloadSpec.Image image)
                            throws InterruptedException {
                        try {
                            return images.rootfs(
                                    new ImageRequest(image.repository(), image.digest(), "linux", "amd64", false),
                                    RegistryCredentials.anonymous());
                        } catch (ImageException e) {
                            throw new BootException(
                                    e.failure().reason(), e.failure().detail(), e);
                        }
                    }

                    @Override
                    public void unpin(String instanceId) {
                        images.unpin(instanceId);
                    }
                },
                new Secrets(),
                new BootResources.Scratch() {
                    @Override
                    public Path create(String instanceId, long bytes) {
                        return Path.of("/nowhere");
                    }

                    @Override
                    public void delete(String instanceId) {}
                },
                new BootResources.Volumes() {
                    @Override
                    public List<Path> attach(
                            String instanceId,
                            List<WorkloadSpec.Mount> mounts,
                            Optional<HostVolumes> host,
                            Runnable converting) {
                        return List.of();
                    }

                    @Override
                    public void started(String instanceId) {}

                    @Override
                    public void stopping(String instanceId) {}

                    @Override
                    public void release(String instanceId) {}
                },
                network,
                memory,
                snapshots,
                standbys,
                new BootResources.Kernels() {
                    @Override
                    public Path bundle(Optional<String> name) {
                        return kernel;
                    }

                    @Override
                    public void booted(Path bundle, boolean failed) {
                        lastBootStep.run();
                    }
                },
                instanceId -> {},
                1);
        NodeServices.Probe probe = (spec, health, channel) -> {
            probes.incrementAndGet();
            return probeAnswers.getOrDefault(spec.instanceId(), Optional.empty());
        };
        SavedStates states = new SavedStates(directory.resolve("sleep"), Optional.of(directory.resolve(hostBoot)));
        NodeServices node = new NodeServices(
                resources,
                probe,
                new NodeServices.Sleep(connections, states, new SleepPool(), probe),
                new LogStore(
                        directory.resolve("logs"),
                        timeline,
                        (id, line) -> line,
                        LogLimits.of(directory.resolve("logs"))),
                (report, onAcknowledged) -> {
                    reports.add(report);
                    onAcknowledged.run();
                },
                new InstanceStore(directory.resolve("objects")),
                timeline,
                new Random(1),
                prefix -> prefix + "_" + String.format("%04d", bootIds.incrementAndGet()),
                "node_test",
                hostBoot);
        return new Instances(node, new Supervisor(timeline, new Random(1)));
    }

    Map<String, Long> marks(String id) {
        return instances
                .record(id)
                .map(InstanceRecord::boot)
                .map(BootRecord::marks)
                .orElse(Map.of());
    }

    List<String> statuses() {
        return reports.stream().map(report -> report.status().status()).toList();
    }

    InstanceReport newest() {
        return reports.getLast();
    }

    void awaitPhase(Phase phase) {
        Await.until(
                phase + ", reports " + statuses(),
                () -> instances.views().stream().anyMatch(view -> view.phase() == phase));
        if (phase == Phase.STARTING) {
            // The guest can report its start before the boot job has ended. Until then, the VM cannot be paused.
            Await.until("the boot job has ended", this::channelOpen);
        }
    }

    /** Advances the clock only when no probe is pending, so that no phase is skipped. */
    void advanceUntil(Duration step, Phase phase) {
        Await.until(phase.toString(), () -> {
            int before = probes.get();
            timeline.advance(step);
            long deadline = System.nanoTime() + 100_000_000;
            while (probes.get() == before && !isIn(phase) && System.nanoTime() < deadline) {
                LockSupport.parkNanos(1_000_000);
            }
            return isIn(phase);
        });
    }

    boolean isIn(Phase phase) {
        return instances.views().getFirst().phase() == phase;
    }

    private static final class NoNetwork implements BootResources.Network {
        @Override
        public List<VmSpec.Nic> attach(
                String instanceId, WorkloadSpec.Network network, VmDriver.NetworkDevice device, OptionalInt owner) {
            return List.of();
        }

        @Override
        public void open(String instanceId, WorkloadSpec.Network network) {}

        @Override
        public List<VmSpec.Nic> standBy(String standbyId, OptionalInt owner) {
            return List.of();
        }

        @Override
        public List<VmSpec.Nic> takeOver(String standbyId, String instanceId, WorkloadSpec.Network network) {
            return List.of();
        }

        @Override
        public void detach(String instanceId) {}
    }

    private final class Secrets implements BootResources.Secrets {
        @Override
        public void prepare(String instanceId, String versionId) throws SecretsUnavailableException {
            secretTries.incrementAndGet();
            if (secretsProblem.isPresent()) {
                throw new SecretsUnavailableException(secretsProblem.get());
            }
        }

        @Override
        public void adopted(String instanceId, String versionId) {}

        @Override
        public byte[] read(String instanceId, String versionId) {
            return ("file of " + versionId).getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public void release(String instanceId) {}
    }
}
