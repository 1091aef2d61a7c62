package dev.vt.simulation.team.lab;

import dev.vt.agent.link.NodeEnrollment;
import dev.vt.agent.link.NodeIdentity;
import dev.vt.agent.node.Agent;
import dev.vt.agent.node.AgentOptions;
import dev.vt.api.node.Inventory;
import dev.vt.identity.CurrentIdentity;
import dev.vt.identity.MemberFiles;
import dev.vt.identity.ServerAddress;
import dev.vt.identity.ServerChannels;
import dev.vt.identity.TrustedAuthorities;
import dev.vt.images.DurableFiles;
import dev.vt.images.ImageLimits;
import dev.vt.images.client.RegistryClient;
import dev.vt.images.client.RegistryOptions;
import dev.vt.images.rootfs.CacheLimits;
import dev.vt.images.rootfs.LocalImageCache;
import dev.vt.images.rootfs.SquashfsBuilder;
import dev.vt.images.rootfs.SquashfsOptions;
import dev.vt.kernel.Json;
import dev.vt.runtime.VmDrivers;
import dev.vt.runtime.VmState;
import dev.vt.runtime.sim.GuestScript;
import dev.vt.runtime.sim.SimDriver;
import dev.vt.runtime.sim.SimHost;
import dev.vt.runtime.sim.SimScript;
import dev.vt.runtime.sim.SimTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A node: the real agent and image cache, with the driver {@code sim}. Used by the test's thread. */
public final class Machine implements AutoCloseable {
    private final AgentOptions options;
    private final NodeIdentity identity;
    private final SimClock clock;
    private final MemoryBackups backups;
    private final SimHost host;
    private Agent agent;

    Machine(Path directory, ServerAddress server, Path ca, String token, SimClock clock, MemoryBackups backups)
            throws IOException {
        this.clock = clock;
        this.backups = backups;
        // On an existing tmpfs, the agent mounts none for its secrets.
        Path run = Files.createTempDirectory(Path.of("/dev/shm"), "vt-team-");
        Path bundle = Files.createDirectories(directory.resolve("bundle"));
        options = new AgentOptions(
                directory,
                run,
                List.of(server),
                bundle,
                List.of("sim"),
                true,
                true,
                false,
                "unused",
                AgentOptions.defaultPools(directory));
        byte[] inventory = Json.bytes(new Inventory(1000, 1L << 30, 1L << 30, "amd64", false, List.of(), List.of()));
        identity = NodeEnrollment.enroll(
                directory,
                server,
                ca,
                token,
                directory.getFileName().toString(),
                "",
                inventory,
                "0",
                List.of(),
                Map.of());
        GuestScript guest = GuestScript.healthy().listening(Set.of(8080, 5432)).with(new FakePostgres(clock));
        host = new SimHost(new SimScript().guests(_ -> guest), SimTime.real());
        start();
    }

    private void start() throws IOException {
        MemberFiles files = NodeIdentity.files(options.dataDir());
        CurrentIdentity certificate = CurrentIdentity.open(files);
        TrustedAuthorities authorities = TrustedAuthorities.open(files);
        LocalImageCache images = new LocalImageCache(
                Files.createDirectories(options.dataDir().resolve("images")),
                new RegistryClient(RegistryOptions.withPlainHttp(Set.of())),
                builder(),
                ImageLimits.DEFAULT,
                CacheLimits.ofDisk(100L << 30),
                clock);
        agent = new Agent(
                options,
                identity,
                new Agent.Parts(
                        VmDrivers.only(new SimDriver(host)),
                        images,
                        clock,
                        server -> ServerChannels.asMember(server, authorities, certificate),
                        () -> {},
                        Map::of,
                        Optional.of(backups)));
        agent.start();
    }

    private static SquashfsBuilder builder() throws IOException {
        try {
            return SquashfsBuilder.find(SquashfsOptions.standard());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    public String id() {
        return identity.nodeId();
    }

    public void restartAgent() throws IOException {
        agent.close();
        start();
    }

    /** Also empties the image cache, so that a workload whose image is no longer available fails. */
    public void reboot() throws IOException {
        agent.close();
        host.reboot();
        DurableFiles.deleteTree(options.dataDir().resolve("images"));
        DurableFiles.deleteTree(options.runDir().resolve("secrets"));
        start();
    }

    /** Returns the VMs that really run or are paused, whatever the agent reports. */
    public List<VmState> vms() {
        return new SimDriver(host)
                .list().stream()
                        .filter(vm -> vm.phase() != VmState.Phase.STOPPED)
                        .toList();
    }

    /** Returns the files and directories that are named after a workload, a volume or a secret. Logs and the image cache have their own retention. */
    public List<Path> workloadFiles() throws IOException {
        try (Stream<Path> data = Files.walk(options.dataDir());
                Stream<Path> run = Files.walk(options.runDir())) {
            return Stream.concat(data, run)
                    .filter(file -> !file.startsWith(options.dataDir().resolve("logs"))
                            && !file.startsWith(options.dataDir().resolve("images")))
                    .filter(file -> file.getFileName().toString().matches("[a-z]+_[0-9a-z]{26}.*"))
                    .toList();
        } catch (UncheckedIOException e) {
            if (e.getCause() instanceof NoSuchFileException deleted) {
                return List.of(Path.of(deleted.getFile()));
            }
            throw e;
        }
    }

    @Override
    public void close() {
        agent.close();
        host.reboot();
        DurableFiles.deleteTree(options.runDir());
    }
}
