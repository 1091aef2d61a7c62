package dev.vt.agent.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.actor.Timeline;
import dev.vt.agent.state.FaultyDisk;
import dev.vt.agent.state.StateFiles.StateException;
import dev.vt.images.DurableFiles;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmState;
import dev.vt.runtime.host.ProcessIdentity;
import dev.vt.runtime.sim.SimDriver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A simulated host with its own server, whose agent is killed by injected disk faults and then restarted. A killed
 * agent cannot change files or VMs. Used by one thread.
 */
public final class MortalNode implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final int STARTS = 5;

    public final FakeServer server = new FakeServer();
    public final SimNode node;
    public final FaultyDisk disk;
    /** Called before each call of the driver. */
    public volatile BiConsumer<String, Object[]> watcher = (call, arguments) -> {};

    /** Called after each call of the driver that succeeded, on the caller's thread. */
    public volatile Consumer<String> afterCall = call -> {};

    private final boolean reboots;
    /** The number of agents started. */
    private final AtomicInteger agents = new AtomicInteger();

    /** @param reboots whether the host loses power when its agent is killed */
    public MortalNode(Path directory, boolean reboots) throws IOException {
        this.node = new SimNode(Files.createDirectories(directory), server, Timeline.system());
        this.disk = FaultyDisk.below(node.dataDir, node.runDir());
        this.reboots = reboots;
        node.driver = this::mortal;
    }

    /** Starts the agent like a service manager, retrying if it cannot save its state at start-up. */
    public void start() throws IOException {
        server.hellos.clear();
        for (int tries = 1; ; tries++) {
            agents.incrementAndGet();
            try {
                node.start();
                break;
            } catch (StateException e) {
                assertThat(tries).isLessThan(STARTS);
                node.killAgent();
                disk.revive();
            }
        }
        Await.until("linked", PATIENCE, () -> !server.hellos.isEmpty() || disk.isDead());
    }

    /** Starts a new agent if the last one was killed. Returns false if it is still running. */
    public boolean follow() throws IOException {
        if (!disk.isDead()) {
            return false;
        }
        node.killAgent();
        if (reboots) {
            loseMemory();
        }
        disk.revive();
        start();
        return true;
    }

    private void loseMemory() throws IOException {
        node.host.reboot();
        try (Stream<Path> files = Files.list(node.runDir())) {
            files.toList().forEach(DurableFiles::deleteTree);
        }
        // Make the state files look as if an earlier boot of the host wrote them.
        try (Stream<Path> files = Files.walk(node.dataDir.resolve("objects"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.writeString(file, Files.readString(file).replace(ProcessIdentity.currentHostBoot(), "earlier"));
            }
        }
    }

    private VmDriver mortal(VmDriver real) {
        int owner = agents.get();
        return (VmDriver) Proxy.newProxyInstance(
                VmDriver.class.getClassLoader(), new Class<?>[] {VmDriver.class}, (proxy, method, arguments) -> {
                    String call = method.getName();
                    if ((disk.isDead() || owner != agents.get()) && !call.equals("close")) {
                        throw call.equals("awaitExit")
                                ? new InterruptedException()
                                : new VmDriverException(
                                        VmDriverException.Kind.TRANSIENT, "api", "this agent is dead", null);
                    }
                    watcher.accept(call, arguments);
                    try {
                        Object result = method.invoke(real, arguments);
                        afterCall.accept(call);
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    public List<VmState> vms() {
        return new SimDriver(node.host).list();
    }

    public boolean isRunning(String vmId) {
        return new SimDriver(node.host).state(vmId).phase() == VmState.Phase.RUNNING;
    }

    /** Lists everything left on the host. It must be empty after all workloads are deleted. */
    public List<String> leftovers() throws IOException {
        Stream.Builder<String> found = Stream.builder();
        vms().forEach(vm -> found.add("vm " + vm.id()));
        node.images.pins.keySet().forEach(owner -> found.add("pin of " + owner));
        for (String directory : List.of("objects", "volumes", "scratch")) {
            filesBelow(node.dataDir.resolve(directory)).forEach(found::add);
        }
        filesBelow(node.runDir()).forEach(found::add);
        try (Stream<Path> files = Files.list(node.dataDir)) {
            files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith(DurableFiles.TEMPORARY))
                    .forEach(found::add);
        }
        return found.build().toList();
    }

    private static List<String> filesBelow(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).map(Path::toString).toList();
        } catch (UncheckedIOException e) {
            return List.of("what goes just now");
        }
    }

    @Override
    public void close() {
        disk.revive();
        node.close();
        server.close();
        disk.close();
    }
}
