package dev.vt.agent.testing;

import dev.vt.agent.actor.Timeline;
import dev.vt.agent.link.NodeIdentity;
import dev.vt.agent.node.Agent;
import dev.vt.agent.node.AgentOptions;
import dev.vt.images.DurableFiles;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDrivers;
import dev.vt.runtime.sim.SimDriver;
import dev.vt.runtime.sim.SimHost;
import dev.vt.runtime.sim.SimScript;
import dev.vt.runtime.sim.SimTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** A simulated host whose agent can be started, killed and restarted. */
public final class SimNode implements AutoCloseable {
    public final SimScript script = new SimScript();
    public final SimHost host = new SimHost(script, SimTime.real());
    public final FakeImages images = new FakeImages();
    public final Path dataDir;
    private final Path runDir;
    private final FakeServer server;
    private final Timeline timeline;
    /** Wraps the driver that the agent uses. */
    public UnaryOperator<VmDriver> driver = UnaryOperator.identity();

    public Path bundle = Path.of("sim");

    private Agent agent;

    public SimNode(Path directory, FakeServer server, Timeline timeline) {
        this.dataDir = directory.resolve("data");
        this.runDir = memoryDirectory();
        this.server = server;
        this.timeline = timeline;
    }

    public Agent start() throws IOException {
        agent = null;
        Files.createDirectories(dataDir);
        AgentOptions options = new AgentOptions(
                dataDir,
                runDir,
                List.of(server.address()),
                bundle,
                List.of("sim"),
                false,
                false,
                false,
                "vtwg0",
                AgentOptions.defaultPools(dataDir));
        agent = new Agent(
                options,
                new NodeIdentity(Workloads.NODE, Workloads.CLUSTER, "", ""),
                new Agent.Parts(
                        VmDrivers.only(driver.apply(new SimDriver(host))),
                        images,
                        timeline,
                        FakeServer::dial,
                        () -> {},
                        Map::of));
        agent.start();
        return agent;
    }

    /** Returns the directory that a reboot empties. */
    public Path runDir() {
        return runDir;
    }

    /** The tmpfs of secrets files and keys. */
    public Path secretsDir() {
        return runDir.resolve("secrets");
    }

    public Agent agent() {
        return agent;
    }

    /** Returns a directory on an existing tmpfs, so that the agent mounts none. */
    private static Path memoryDirectory() {
        try {
            Path directory = Files.createTempDirectory(Path.of("/dev/shm"), "vt-agent-test");
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Simulates killing the agent. The VMs keep running. */
    public void killAgent() {
        if (agent != null) {
            agent.close();
        }
        images.pins.clear(); // they were held in the agent's memory
    }

    @Override
    public void close() {
        killAgent();
        DurableFiles.deleteTree(runDir);
    }
}
