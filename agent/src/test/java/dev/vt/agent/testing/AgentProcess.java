package dev.vt.agent.testing;

import dev.vt.agent.actor.Timeline;
import dev.vt.agent.boot.StandbyShape;
import dev.vt.agent.link.NodeIdentity;
import dev.vt.agent.network.HostNetwork;
import dev.vt.agent.network.TapNetwork;
import dev.vt.agent.node.Agent;
import dev.vt.agent.node.AgentCommands;
import dev.vt.agent.node.AgentOptions;
import dev.vt.agent.node.NodeDrivers;
import dev.vt.identity.ServerAddress;
import dev.vt.images.ImageLimits;
import dev.vt.images.client.RegistryClient;
import dev.vt.images.client.RegistryOptions;
import dev.vt.images.rootfs.CacheLimits;
import dev.vt.images.rootfs.LocalImageCache;
import dev.vt.images.rootfs.SquashfsBuilder;
import dev.vt.images.rootfs.SquashfsOptions;
import dev.vt.runtime.VmDrivers;
import dev.vt.runtime.host.FileTrees;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/**
 * Runs an agent with real VMs in a separate process, so that it can be killed. It connects to a {@link FakeServer}
 * without TLS. Later agents in a JVM reuse the first one's self-test, because probing a broken KVM takes seconds.
 */
public final class AgentProcess implements AutoCloseable {
    /** The mesh interface. Nodes that share a host need different names, which also name their cgroups. */
    public static final String DEVICE = "vto" + ProcessHandle.current().pid();

    /** The driver's cached self-test result; null until one has finished. */
    private static byte[] selfTest;

    private final Path savedSelfTest;
    private final List<String> command;
    private final String[] arguments;
    private final String nodeId;
    private final Path output;
    private Process process;

    public AgentProcess(Path dataDir, Path runDir, ServerAddress server, Path bundle, String nodeId) {
        this(dataDir, runDir, server, bundle, nodeId, "qemu");
    }

    /** @param driver the driver for new VMs */
    public AgentProcess(Path dataDir, Path runDir, ServerAddress server, Path bundle, String nodeId, String driver) {
        this.output = dataDir.resolveSibling("agent.log");
        this.savedSelfTest = dataDir.resolve("vm/self-test.json");
        this.nodeId = nodeId;
        this.arguments = new String[] {
            dataDir.toString(), runDir.toString(), server.toString(), bundle.toString(), nodeId, driver, DEVICE
        };
        this.command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx256m",
                "--enable-native-access=ALL-UNNAMED",
                "-Dvt.logLevel=INFO",
                "-cp",
                System.getProperty("java.class.path"),
                AgentProcess.class.getName());
    }

    /** @param standbys values of {@code --standby} */
    public void start(String... standbys) throws IOException {
        synchronized (AgentProcess.class) {
            if (selfTest != null && !Files.exists(savedSelfTest)) {
                Files.createDirectories(savedSelfTest.getParent());
                Files.write(savedSelfTest, selfTest);
            }
        }
        process = new ProcessBuilder(Stream.of(command, List.of(arguments), List.of(standbys))
                        .flatMap(List::stream)
                        .toList())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
                .start();
    }

    public int descriptors() {
        return Objects.requireNonNull(new File("/proc/" + process.pid() + "/fd").list()).length;
    }

    /** Returns the agent's heap usage after a full collection. */
    public long liveBytes() throws IOException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Process asked = new ProcessBuilder(jcmd, Long.toString(process.pid()), "GC.class_histogram").start();
        String total = asked.inputReader()
                .lines()
                .filter(line -> line.startsWith("Total"))
                .findFirst()
                .orElseThrow();
        return Long.parseLong(total.replaceFirst(".* ", ""));
    }

    /** SIGKILL. */
    public void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    public String log() throws IOException {
        File file = output.toFile();
        return file.exists() ? Files.readString(output) : "";
    }

    /** Sends SIGTERM and waits for the exit. */
    @Override
    public void close() {
        if (process != null) {
            process.destroy();
            try {
                process.waitFor();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        rememberSelfTest();
        removeGroups();
    }

    /** Does what a shutdown of the host does, and returns the exit code of {@code vt agent stop-vms}. */
    public int stopWithVms() {
        close();
        return AgentCommands.stopVms(options(arguments));
    }

    /** Stops the agent and removes the node from the host, including anything left by a failed test. */
    public void remove() throws IOException, InterruptedException {
        close();
        if (Boolean.getBoolean("vt.printAgentLog")) {
            System.out.println(log());
        }
        AgentOptions options = options(arguments);
        try (VmDrivers drivers = NodeDrivers.open(options)) {
            drivers.adopt().forEach(vm -> drivers.of(vm.id(), Optional.empty()).destroy(vm.id()));
        }
        new TapNetwork(nodeId, () -> false).retainOnly(Set.of());
        HostNetwork.release(nodeId, Workloads.NODE_ADDRESS, DEVICE, options.runDir());
        removeGroups();
        FileTrees.delete(options.runDir());
    }

    /** Removes this JVM's parent cgroups. The cgroups of VMs are removed with the VMs. */
    private static void removeGroups() {
        for (String hierarchy : List.of("memory", "cpu", "blkio", "pids", "systemd", ".")) {
            // Fails while a VM still exists.
            Path.of("/sys/fs/cgroup", hierarchy, "vt-vms-" + DEVICE).toFile().delete();
        }
    }

    private void rememberSelfTest() {
        synchronized (AgentProcess.class) {
            if (selfTest == null && Files.exists(savedSelfTest)) {
                try {
                    selfTest = Files.readAllBytes(savedSelfTest);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    private static AgentOptions options(String[] args) {
        Path dataDir = Path.of(args[0]);
        Path runDir = Path.of(args[1]);
        ServerAddress server = ServerAddress.parse(args[2]);
        Path bundle = Path.of(args[3]);
        return new AgentOptions(
                dataDir,
                runDir,
                List.of(server),
                bundle,
                List.of(args[5]),
                true,
                true,
                false,
                args[6],
                AgentOptions.defaultPools(dataDir),
                Stream.of(args).skip(7).map(StandbyShape::parse).toList());
    }

    public static void main(String[] args) throws Exception {
        AgentOptions options = options(args);
        Path dataDir = options.dataDir();
        Files.createDirectories(dataDir.resolve("images"));
        LocalImageCache images = new LocalImageCache(
                dataDir.resolve("images"),
                new RegistryClient(RegistryOptions.withPlainHttp(Set.of())),
                SquashfsBuilder.find(SquashfsOptions.standard()),
                ImageLimits.DEFAULT,
                new CacheLimits(1L << 30, 0.0),
                Clock.systemUTC());
        Agent agent = new Agent(
                options,
                new NodeIdentity(args[4], Workloads.CLUSTER, "", ""),
                new Agent.Parts(
                        NodeDrivers.open(options), images, Timeline.system(), FakeServer::dial, () -> {}, Map::of));
        agent.start();
        CountDownLatch stop = new CountDownLatch(1);
        CountDownLatch stopped = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            stop.countDown();
            try {
                stopped.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
        stop.await();
        agent.close();
        stopped.countDown();
    }
}
