package dev.vt.agent.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.vt.agent.actor.Supervisor;
import dev.vt.agent.actor.Timeline;
import dev.vt.agent.boot.BootResources;
import dev.vt.agent.boot.MemoryBudget;
import dev.vt.agent.boot.SnapshotStarts;
import dev.vt.agent.boot.StandbyVms;
import dev.vt.agent.bundle.NodeBundles;
import dev.vt.agent.disk.ScratchDisks;
import dev.vt.agent.diskjob.GuestAccess;
import dev.vt.agent.exec.ExecRelay;
import dev.vt.agent.health.CommandProbe;
import dev.vt.agent.health.NetworkProbe;
import dev.vt.agent.image.CachedImages;
import dev.vt.agent.instance.InstanceStore;
import dev.vt.agent.instance.Instances;
import dev.vt.agent.instance.NodeServices;
import dev.vt.agent.lease.LeaseEnforcer;
import dev.vt.agent.lease.LeaseRenewer;
import dev.vt.agent.link.Link;
import dev.vt.agent.link.NodeIdentity;
import dev.vt.agent.link.ServerCalls;
import dev.vt.agent.link.ServerLinks;
import dev.vt.agent.link.StatusOutbox;
import dev.vt.agent.log.LogLimits;
import dev.vt.agent.log.LogOrigin;
import dev.vt.agent.log.LogQueries;
import dev.vt.agent.log.LogReader;
import dev.vt.agent.log.LogStore;
import dev.vt.agent.logforward.LogForwarders;
import dev.vt.agent.membership.NodeMembership;
import dev.vt.agent.network.GuestLinks;
import dev.vt.agent.network.HostNetwork;
import dev.vt.agent.network.OverlayKeys;
import dev.vt.agent.plan.NodeConditions;
import dev.vt.agent.plan.PlanApplier;
import dev.vt.agent.pool.DiskConverter;
import dev.vt.agent.pool.FileSystemTools;
import dev.vt.agent.pool.Pools;
import dev.vt.agent.secret.SecretVersions;
import dev.vt.agent.sleep.HoldingTap;
import dev.vt.agent.sleep.SavedStates;
import dev.vt.agent.sleep.SleepNetwork;
import dev.vt.agent.sleep.SleepPool;
import dev.vt.agent.state.StateFiles;
import dev.vt.agent.vm.Transfers;
import dev.vt.agent.vm.UnattachedDisks;
import dev.vt.agent.vm.VmDisks;
import dev.vt.agent.vm.Vms;
import dev.vt.agent.vmbackup.DiskArchive;
import dev.vt.agent.volume.SnapshotArchives;
import dev.vt.agent.volume.VolumeServices;
import dev.vt.agent.volume.VolumeStore;
import dev.vt.agent.volume.VolumeUploads;
import dev.vt.agent.volume.Volumes;
import dev.vt.api.node.Inventory;
import dev.vt.api.node.MissingAddress;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.api.proto.Heartbeat;
import dev.vt.api.proto.Holdings;
import dev.vt.api.proto.NodeHello;
import dev.vt.api.proto.NodePlaneGrpc.NodePlaneBlockingV2Stub;
import dev.vt.api.proto.PlanResult;
import dev.vt.api.proto.ToNode;
import dev.vt.backup.BackupEngine;
import dev.vt.backup.ResticEngine;
import dev.vt.identity.MemberCredentials;
import dev.vt.identity.ServerAddress;
import dev.vt.images.rootfs.ImageCache;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Ids;
import dev.vt.kernel.Json;
import dev.vt.runtime.DriverFacts;
import dev.vt.runtime.HostVolumes;
import dev.vt.runtime.KernelBundle;
import dev.vt.runtime.VmDrivers;
import dev.vt.runtime.VmState;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.host.ProcessIdentity;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wires and runs all components of a node's agent. One thread creates and closes it. At start-up it adopts running VMs
 * before applying any plan, and applies the saved plan before contacting any server.
 */
public final class Agent implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Agent.class);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration SWEEP = Duration.ofHours(1);

    private final AgentOptions options;
    private final NodeIdentity identity;
    private final VmDrivers drivers;
    private final Instances instances;
    private final Vms vms;
    private final LeaseRenewer leases;
    private final Transfers transfers = new Transfers();
    private final SnapshotStarts snapshots;
    private final StandbyVms standbys;
    private final PlanApplier planApplier;
    private final NodeBundles bundles;
    private final NodeConditions conditions = new NodeConditions();
    private final ExecRelay execs;
    private final LogQueries logQueries;
    private final LogStore logs;
    private final LogForwarders logForwarders;
    private final Optional<HostNetwork> hostNetwork;
    private final GuestLinks network;
    private final ScratchDisks scratch;
    private final NodeServices.Sleep sleep;
    private final SecretVersions secrets;
    private final ResticEngine backups;
    private final Volumes volumes;
    private final UnattachedDisks unattachedDisks;
    private final StatusOutbox outbox = new StatusOutbox();
    private final ServerCalls servers = new ServerCalls();
    private final Timeline timeline;
    private final Supervisor supervisor;
    private final ServerLinks links;
    private final NodeMembership membership;
    private final List<Thread> threads = new ArrayList<>();
    private final Runnable collectImages;
    private final MemberCredentials credentials;
    private final ObservedState observations;
    private @Nullable Thread planning;
    private @Nullable Thread gossiping;

    /** Opens a channel to a server, authenticated as this node. */
    @FunctionalInterface
    public interface Dialer {
        ManagedChannel dial(ServerAddress server) throws IOException;
    }

    /**
     * The dependencies that tests replace.
     *
     * @param collectImages cleans the image cache; called hourly
     * @param backups empty for restic
     */
    public record Parts(
            VmDrivers drivers,
            ImageCache images,
            Timeline timeline,
            Dialer dialer,
            Runnable collectImages,
            MemberCredentials credentials,
            Optional<BackupEngine> backups) {
        public Parts(
                VmDrivers drivers,
                ImageCache images,
                Timeline timeline,
                Dialer dialer,
                Runnable collectImages,
                MemberCredentials credentials) {
            this(drivers, images, timeline, dialer, collectImages, credentials, Optional.empty());
        }
    }

    public Agent(AgentOptions options, NodeIdentity identity, Parts parts) {
        StateFiles.removeUnfinished(options.dataDir());
        this.options = options;
        this.identity = identity;
        this.drivers = parts.drivers();
        this.timeline = parts.timeline();
        this.collectImages = parts.collectImages();
        this.credentials = parts.credentials();
        SecureRandom random = new SecureRandom();
        this.supervisor = new Supervisor(timeline, random);
        this.links = new ServerLinks(
                server -> new Link(server, parts.dialer().dial(server), new LinkNode(), outbox, timeline),
                link -> supervisor.start(
                        "link", link::run, () -> conditions.set("agent_internal", "a server link failed")),
                servers);
        this.membership = new NodeMembership(identity, AgentVersion.TEXT, options.dataDir(), links, conditions);
        this.hostNetwork = options.hasNetwork()
                ? Optional.of(new HostNetwork(
                        identity.nodeId(),
                        OverlayKeys.load(options.dataDir()),
                        options.overlayDevice(),
                        options.runDir(),
                        options.servers(),
                        this::planCursor,
                        conditions))
                : Optional.empty();
        this.network = hostNetwork.map(HostNetwork::guests).orElseGet(() -> GuestLinks.disabled(identity.nodeId()));
        this.scratch = new ScratchDisks(
                options.dataDir().resolve("scratch"),
                options.runDir().resolve("secrets").resolve(ScratchDisks.IN_MEMORY));
        this.secrets = new SecretVersions(options.runDir().resolve("secrets"), servers);
        Path logDirectory = options.dataDir().resolve("logs");
        this.logs = new LogStore(logDirectory, timeline::wallTime, this::redacted, LogLimits.of(logDirectory));
        this.backups = new ResticEngine(options.runDir().resolve("secrets"));
        Pools pools = new Pools(options.pools(), identity.nodeId(), options.dataDir(), options.runDir());
        this.unattachedDisks = new UnattachedDisks(pools, outbox, timeline);
        FileSystemTools tools = new FileSystemTools();
        this.volumes = new Volumes(
                new VolumeServices(
                        pools.byName(),
                        tools,
                        parts.backups().orElse(backups),
                        servers,
                        new NodeGuests(),
                        outbox,
                        VolumeStore.below(options.objects()),
                        timeline),
                supervisor);
        this.bundles = new NodeBundles(options.kernelBundle(), options.dataDir().resolve("kernel-keys"), timeline);
        MemoryBudget memory = new MemoryBudget(HostInventory.memoryBytes());
        this.snapshots = new SnapshotStarts(memory);
        IdSource ids = Ids.uuidV7(Clock.systemUTC(), random);
        this.standbys = new StandbyVms(
                options.standbys(),
                new StandbyVms.Parts(
                        drivers,
                        network,
                        bundles,
                        memory,
                        snapshots,
                        HostInventory::availableMemoryBytes,
                        ids,
                        timeline));
        LeaseEnforcer lease = new LeaseEnforcer(
                options.dataDir(),
                options.runDir(),
                drivers,
                ProcessIdentity.currentHostBoot(),
                () -> NodeDrivers.guardCgroup(options));
        BootResources host = new BootResources(
                drivers,
                new CachedImages(parts.images(), servers),
                secrets,
                scratch,
                volumes,
                network,
                memory,
                snapshots,
                standbys,
                bundles,
                lease,
                timeline.instant().toEpochMilli());
        this.sleep = new NodeServices.Sleep(
                options.hasNetwork() ? new HoldingTap(identity.nodeId()) : SleepNetwork.NONE,
                new SavedStates(options.dataDir().resolve("sleep"), secrets.keyDirectory("sleep")),
                new SleepPool(),
                new CommandProbe(new NetworkProbe(false)));
        NodeServices node = new NodeServices(
                host,
                new CommandProbe(new NetworkProbe(options.hasNetwork())),
                sleep,
                logs,
                outbox,
                new InstanceStore(options.objectFiles()),
                timeline,
                random,
                ids,
                identity.nodeId(),
                ProcessIdentity.currentHostBoot());
        this.instances = new Instances(node, supervisor);
        VmDisks disks = new VmDisks(pools, tools, scratch);
        DiskArchive archive = new DiskArchive(
                parts.backups()
                        .orElseGet(() -> new ResticEngine(options.runDir().resolve("secrets"), ResticEngine.VM_FILE)),
                servers);
        this.vms = new Vms(node, disks, transfers, archive, options.objects(), outbox, supervisor);
        this.leases = new LeaseRenewer(identity.nodeId(), lease, servers::planes, vms::lowestEpochs);
        this.logForwarders = new LogForwarders(logs, options.dataDir().resolve("log-forwarders"), secrets, supervisor);
        this.planApplier = new PlanApplier(
                options.dataDir().resolve("plan.json"),
                identity.clusterId(),
                identity.nodeId(),
                (wanted, cursor) -> hostNetwork.ifPresent(own -> own.apply(wanted, cursor)),
                pools::desire,
                unattachedDisks::desire,
                volumes::desire,
                instances,
                vms::desire,
                logForwarders::desire,
                bundles::desire,
                conditions,
                timeline);
        this.execs = new ExecRelay(
                this::execChannel,
                new SnapshotArchives(
                        pools.byName(), tools, () -> KernelBundle.file(options.kernelBundle(), "vt-container")),
                new VolumeUploads(volumes, () -> KernelBundle.file(options.kernelBundle(), "vt-container")),
                new DiskConverter(pools),
                timeline);
        this.logQueries = new LogQueries(new LogReader(logs));
        this.observations = new ObservedState(
                options.dataDir(),
                instances,
                vms,
                volumes,
                snapshots,
                standbys,
                bundles,
                logs,
                logForwarders,
                hostNetwork,
                credentials,
                conditions);
    }

    /** Adopts running VMs, applies the saved plan, then connects to the servers. */
    public void start() throws IOException {
        hostNetwork.ifPresent(own -> {
            own.prepareHost(Optional.of(identity.overlayIpv6()).filter(address -> !address.isEmpty()));
            threads.addAll(own.start(supervisor, sleep.network()));
        });
        // Early, so that the witnesses extend the lease while the rest of the agent starts.
        threads.addAll(leases.start(
                supervisor,
                Optional.of(identity.overlayIpv6()).filter(address -> options.hasNetwork() && !address.isEmpty()),
                () -> conditions.set("agent_internal", "the task that renews the lease failed")));
        List<VmState> adopted = drivers.adopt();
        backups.removeKeys();
        planApplier.loadSavedPrerequisites();
        volumes.load();
        Set<String> unknown = new TreeSet<>(instances.load());
        unknown.addAll(vms.load());
        planApplier.loadSaved();
        removeOrphans(adopted, unknown);
        planning = supervisor.start(
                "planner",
                planApplier::run,
                () -> conditions.set("agent_internal", "the task that applies plans failed"));
        threads.add(planning);
        threads.add(supervisor.start(
                "unattached-disks",
                unattachedDisks::run,
                () -> conditions.set("agent_internal", "the task that deletes disks failed")));
        threads.add(supervisor.start(
                "sweeper",
                this::sweep,
                () -> conditions.set("agent_internal", "the log and image cleanup task failed")));
        threads.add(supervisor.start(
                "standby-vms",
                standbys::run,
                () -> conditions.set("agent_internal", "the task that maintains standby VMs failed")));
        for (DriverFacts facts : drivers.facts()) {
            log.info(
                    "driver ready driver={} isolation={} accelerator={} accelerator_reason={} unusable_reason={}",
                    facts.driver(),
                    facts.isolation(),
                    facts.accelerator(),
                    facts.acceleratorReason(),
                    facts.unusableReason());
        }
        links.start(options.servers());
        gossiping = supervisor.start(
                "membership", membership::run, () -> conditions.set("agent_internal", "the gossip task failed"));
        threads.add(gossiping);
    }

    /** Asks the servers not to replace this node's instances and VMs while the agent restarts. Call it before {@link #close}. */
    public void announceRestart() throws InterruptedException {
        leases.announceRestart();
        membership.announceRestart();
    }

    /** Destroys every VM that has no state file. VMs with an unreadable file are left running. */
    private void removeOrphans(List<VmState> adopted, Set<String> unknown) {
        Set<String> known = new TreeSet<>(instances.ids());
        known.addAll(vms.ids());
        for (VmState vm : adopted) {
            if (!known.contains(vm.id()) && !unknown.contains(vm.id())) {
                log.warn("orphan vm removed vm={} boot={}", vm.id(), vm.bootId());
                drivers.of(vm.id(), Optional.empty()).destroy(vm.id());
            }
        }
        Set<String> kept = new TreeSet<>(known);
        kept.addAll(unknown);
        if (options.hasNetwork()) {
            network.retainOnly(kept);
        }
        scratch.retainOnly(kept);
        sleep.states().retainOnly(kept);
        volumes.releaseExcept(kept);
        Set<String> versions = new TreeSet<>(instances.secretVersions());
        versions.addAll(logForwarders.secretVersions());
        secrets.retainOnly(versions);
    }

    private void sweep() throws InterruptedException {
        while (true) {
            logs.sweep(planApplier.logDays());
            collectImages.run();
            Thread.sleep(SWEEP);
        }
    }

    /** Stops all components. The VMs keep running. */
    @Override
    public void close() {
        links.close();
        membership.close();
        planApplier.close();
        logForwarders.close();
        try {
            // Otherwise a plan in progress could be saved, and start actors, after the close.
            if (planning != null && !planning.join(SHUTDOWN_TIMEOUT)) {
                log.warn("timed out waiting for the current plan to be applied");
            }
            snapshots.close();
            standbys.close();
            volumes.close();
            instances.close();
            vms.close();
            if (gossiping != null && !gossiping.join(SHUTDOWN_TIMEOUT)) {
                log.warn("timed out leaving the gossip pool");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        sleep.network().close();
        hostNetwork.ifPresent(HostNetwork::close);
        links.interrupt();
        threads.forEach(Thread::interrupt);
        drivers.close();
    }

    /** Returns the host network, for callers that run without a server and its plan. Empty if VMs have no network. */
    public Optional<HostNetwork> network() {
        return hostNetwork;
    }

    /** Returns the node's metrics in the Prometheus text format. Thread-safe. */
    public String metrics() {
        return AgentMetrics.scrape(observations, links.connectedCount());
    }

    public Instances instances() {
        return instances;
    }

    public StandbyVms standbys() {
        return standbys;
    }

    private byte[] redacted(LogOrigin origin, byte[] line) {
        return planApplier.isRedactionDisabled(origin.envId()) ? line : secrets.redact(origin.instanceId(), line);
    }

    private long planCursor() {
        return planApplier.cursor();
    }

    private Inventory inventory() {
        return HostInventory.read(options.dataDir(), drivers.facts(), volumes.pools(), standbys.reservedBytes());
    }

    private Optional<GuestChannel> execChannel(String id) {
        return instances.wakeForSession(id).or(() -> vms.execChannel(id));
    }

    /**
     * Gives volumes access to the instances. The lookup is late because the instances are constructed after the
     * volumes.
     */
    private final class NodeGuests implements GuestAccess {
        @Override
        public Optional<GuestChannel> channel(String instanceId) {
            return instances.anyChannel(instanceId);
        }

        @Override
        public List<String> holders(String volumeId) {
            return instances.holders(volumeId);
        }

        @Override
        public boolean isBusy(String instanceId) {
            return instances.isBusy(instanceId);
        }

        @Override
        public Map<WorkloadSpec, GuestChannel> guestsOf(String envId) {
            return instances.guestsOf(envId);
        }

        @Override
        public Optional<AttachedDisk> attachedDisk(String instanceId, String volumeId) {
            return instances.attachedDisk(instanceId, volumeId);
        }

        @Override
        public Optional<HostVolumes> hostVolumes(String instanceId) {
            return instances.hostVolumes(instanceId);
        }

        @Override
        public Optional<Pause> pause(String instanceId, Duration limit) throws InterruptedException {
            return instances.pause(instanceId, limit);
        }
    }

    private final class LinkNode implements Link.Node {
        @Override
        public NodeHello hello() {
            return NodeHello.newBuilder()
                    .setNodeId(identity.nodeId())
                    .setAgentVersion(AgentVersion.TEXT)
                    .setTakesMembership(true)
                    .setCursorEventId(planApplier.cursor())
                    .setHostBootId(ProcessIdentity.currentHostBoot())
                    .setReportsHoldings(true)
                    .setInventoryJson(ByteString.copyFrom(Json.bytes(inventory())))
                    .build();
        }

        @Override
        public Heartbeat heartbeat() {
            ObjectNode observed = observations.json(inventory(), drivers.facts());
            membership.missingAddress().ifPresent(missing -> observed.set(MissingAddress.FIELD, Json.toTree(missing)));
            return membership
                    .describe(Heartbeat.newBuilder())
                    .setReportedAt(timeline.wallTime().toString())
                    .setCursorEventId(planApplier.cursor())
                    .setObservedJson(ByteString.copyFrom(Json.bytes(observed)))
                    .build();
        }

        @Override
        public Holdings holdings() {
            return Holdings.newBuilder()
                    .setHoldingsJson(ByteString.copyFrom(Json.bytes(observations.holdings())))
                    .build();
        }

        @Override
        public void plan(byte[] json, Consumer<PlanResult> reply) {
            planApplier.receive(
                    json,
                    (planId, cursor, refused) -> reply.accept(PlanResult.newBuilder()
                            .setPlanId(planId)
                            .setCursorEventId(cursor)
                            .setRefusedReason(refused)
                            .build()));
        }

        @Override
        public void onRequest(ToNode request, NodePlaneBlockingV2Stub plane) {
            switch (request.getMessageCase()) {
                case OPEN_EXEC -> execs.open(request.getOpenExec(), plane);
                case REVOKE_EXEC ->
                    execs.revoke(
                            request.getRevokeExec().getExecId(),
                            request.getRevokeExec().getEndReason());
                case OPEN_TRANSFER ->
                    transfers.onRequest(request.getOpenTransfer().getOperationId(), plane);
                case OPEN_LOGS -> logQueries.open(request.getOpenLogs(), plane);
                case TRUSTED_AUTHORITIES ->
                    credentials.trust(request.getTrustedAuthorities().getCaDerList());
                case MEMBERSHIP -> membership.wake();
                case PLAN, REQUEST_HOLDINGS, STATUS_ACK, PING, MESSAGE_NOT_SET -> {
                    // The link handles these.
                }
            }
        }
    }
}
