package dev.vt.control.cluster.config;

import dev.vt.api.node.NodePlan;
import dev.vt.control.cluster.config.Key.Unit;
import dev.vt.kernel.ByteSize;
import java.time.Duration;
import java.util.List;

/**
 * The configuration in force: a record per section of the document, immutable. The defaults are the numbers of the
 * specification; the rule that a key belongs to stands beside it.
 */
public record ClusterConfig(
        Raft raft,
        Detection detection,
        Scheduler scheduler,
        Ha ha,
        Network network,
        Edge edge,
        Storage storage,
        Backup backup,
        Retention retention,
        Logs logs,
        Kernel kernel,
        Registry registry,
        Certificates certificates,
        Acme acme,
        Limits limits,
        Sites sites) {
    /** What holds where nobody has said anything. */
    public static final ClusterConfig DEFAULT = ConfigSchema.defaults();

    /**
     * Raft: servers and consensus (cluster.md §1).
     *
     * @param desiredVoters servers that vote (V3)
     * @param compareEvery how often the leader compares voters with the wish (V3)
     * @param promoteAfterUp an observer is up this long before it may vote (V4)
     * @param promoteMaxLag entries an observer may lag and still be promoted (V4)
     * @param removeFailedAfter a failed server is removed after (V6)
     * @param transferWithin limit of a leadership transfer (V7)
     * @param noLeaderWait a write waits this long for a leader (V10)
     * @param electionTimeoutMin shortest random election timeout (V12)
     * @param electionTimeoutMax longest random election timeout (V12)
     * @param heartbeat of the leader (V12)
     * @param snapshotEntries entries between snapshots (V8)
     * @param snapshotLog or bytes of log between them (V8)
     * @param keptEntries entries kept behind a snapshot (V8)
     */
    public record Raft(
            @Key(value = 3, min = 1, max = 7) int desiredVoters,

            @Key(value = 5, min = 1, max = 60, unit = Unit.SECONDS)
            Duration compareEvery,

            @Key(value = 30, max = 3600, unit = Unit.SECONDS)
            Duration promoteAfterUp,

            @Key(value = 1000, max = 1000000) int promoteMaxLag,

            @Key(value = 600, min = 60, max = 86400, unit = Unit.SECONDS)
            Duration removeFailedAfter,

            @Key(value = 10, min = 1, max = 60, unit = Unit.SECONDS)
            Duration transferWithin,

            @Key(value = 10, min = 1, max = 60, unit = Unit.SECONDS, awaits = "raft membership")
            Duration noLeaderWait,

            @Key(value = 1000, min = 150, max = 60000, unit = Unit.MS, restart = true, awaits = "raft membership")
            Duration electionTimeoutMin,

            @Key(value = 2000, min = 150, max = 120000, unit = Unit.MS, restart = true, awaits = "raft membership")
            Duration electionTimeoutMax,

            @Key(value = 200, min = 50, max = 10000, unit = Unit.MS, restart = true, awaits = "raft membership")
            Duration heartbeat,

            @Key(value = 10000, min = 100, max = 10000000, awaits = "raft membership")
            int snapshotEntries,

            @Key(value = 64L << 20, min = 1L << 20, max = 16384L << 20, awaits = "raft membership")
            ByteSize snapshotLog,

            @Key(value = 10000, max = 10000000, awaits = "raft membership")
            int keptEntries) {}

    /**
     * Detection: which nodes are believed alive (cluster.md D1 to D4, D7).
     *
     * @param suspectAfter silence that makes a node suspect (D2)
     * @param offlineAfter silence that makes it offline, with a second signal (D2)
     * @param heartbeatsToReturn heartbeats of a node that was given up before it counts again (D2)
     * @param massSuspicionPercent more nodes than this suspect: nobody is evicted for silence (D3)
     * @param flapChanges changes of health in the window that make a node flap (D4)
     * @param flapWindow the window, and the first time it must be stable (D4)
     * @param flapStableMax the longest time it must be stable (D4)
     * @param clockSkewMax no new work beyond this clock offset (D7)
     * @param heartbeatEvery of agents (D1)
     * @param clockOffsetAdvice clock offset that is worth a word (D7)
     */
    public record Detection(
            @Key(value = 15, min = 5, max = 3600, unit = Unit.SECONDS)
            Duration suspectAfter,

            @Key(value = 60, min = 10, max = 86400, unit = Unit.SECONDS)
            Duration offlineAfter,

            @Key(value = 3, min = 1, max = 100) int heartbeatsToReturn,
            @Key(value = 50, min = 10, max = 100) int massSuspicionPercent,
            @Key(value = 3, min = 2, max = 100) int flapChanges,

            @Key(value = 600, min = 60, max = 86400, unit = Unit.SECONDS)
            Duration flapWindow,

            @Key(value = 7200, min = 60, max = 604800, unit = Unit.SECONDS)
            Duration flapStableMax,

            @Key(value = 5000, min = 100, max = 600000, unit = Unit.MS)
            Duration clockSkewMax,

            @Key(value = 5, min = 1, max = 60, unit = Unit.SECONDS, awaits = "heartbeats in the plan")
            Duration heartbeatEvery,

            @Key(value = 500, min = 10, max = 600000, unit = Unit.MS, awaits = "vt cluster doctor")
            Duration clockOffsetAdvice) {}

    /**
     * Scheduler: placement and rollouts (scheduler.md).
     *
     * @param strategy of instances (§3)
     * @param reservedMemory of a node for the system, before the percentage (§2)
     * @param reservedMemoryPercent of physical memory for the system (§2)
     * @param cpuOvercommitPercent CPU requests a node may hold, of its cores (§2)
     * @param driverOrder which driver a node uses when the group names none
     * @param firecrackerOverhead memory beside an instance's cap (§2)
     * @param qemuOverhead as above
     * @param containerOverhead as above
     * @param simOverhead as above
     * @param edgeDrainDelay between leaving the backend set and the stop signal (§4)
     * @param failureWindow in which replacements are counted (K10)
     * @param maxReplacements in the window, then the group is stalled (K10)
     * @param stalledRetry between attempts of a stalled group (K10)
     * @param firstBackoff between the first two replacements; doubles (K10)
     * @param maxBackoff the longest delay between replacements (K10)
     * @param maxEvictionsPerGroup at once, of a draining node (K12)
     * @param maxEvictionsPerNode at once (K12)
     * @param vmStrategy of VMs (§3)
     * @param rebalance whether work is moved to even out nodes (cluster.md S5)
     * @param rebalanceEvery between its looks
     * @param rebalanceGainPercent of the score a move must gain
     * @param rebalanceRest between two moves of the same VM
     * @param rebalanceMoves at once in the cluster
     */
    public record Scheduler(
            @Key(
                    words = "spread",
                    oneOf = {"spread", "binpack", "most_free"})
            String strategy,

            @Key(value = 512L << 20, max = 1048576L << 20) ByteSize reservedMemory,
            @Key(value = 5, max = 90) int reservedMemoryPercent,
            @Key(value = 400, min = 10, max = 10000) int cpuOvercommitPercent,

            @Key(
                    words = {"firecracker", "qemu", "container", "sim"},
                    oneOf = {"firecracker", "qemu", "container", "sim"})
            List<String> driverOrder,

            @Key(value = 64L << 20, max = 4096L << 20) ByteSize firecrackerOverhead,
            @Key(value = 128L << 20, max = 4096L << 20) ByteSize qemuOverhead,
            @Key(value = 16L << 20, max = 4096L << 20) ByteSize containerOverhead,
            @Key(max = 4096L << 20) ByteSize simOverhead,
            @Key(value = 2000, max = 60000, unit = Unit.MS) Duration edgeDrainDelay,

            @Key(value = 600, min = 60, max = 86400, unit = Unit.SECONDS)
            Duration failureWindow,

            @Key(value = 3, min = 1, max = 100) int maxReplacements,

            @Key(value = 300, min = 10, max = 86400, unit = Unit.SECONDS)
            Duration stalledRetry,

            @Key(value = 5, max = 3600, unit = Unit.SECONDS) Duration firstBackoff,

            @Key(value = 300, max = 86400, unit = Unit.SECONDS)
            Duration maxBackoff,

            @Key(value = 2, min = 1, max = 1000) int maxEvictionsPerGroup,
            @Key(value = 20, min = 1, max = 10000) int maxEvictionsPerNode,

            @Key(
                    words = "most_free",
                    oneOf = {"spread", "binpack", "most_free"},
                    awaits = "VM placement")
            String vmStrategy,

            @Key(max = 1, awaits = "the rebalancer") boolean rebalance,

            @Key(value = 600, min = 60, max = 86400, unit = Unit.SECONDS, awaits = "the rebalancer")
            Duration rebalanceEvery,

            @Key(value = 15, min = 1, max = 100, awaits = "the rebalancer")
            int rebalanceGainPercent,

            @Key(value = 6, max = 720, unit = Unit.HOURS, awaits = "the rebalancer")
            Duration rebalanceRest,

            @Key(value = 2, min = 1, max = 100, awaits = "the rebalancer")
            int rebalanceMoves) {
        public Scheduler {
            driverOrder = List.copyOf(driverOrder);
        }
    }

    /**
     * Ha: restart elsewhere and fencing (cluster.md §7).
     *
     * @param guardKillAfter a guard kills its VM this long after the last renewal (H2)
     * @param guardAckWindow how fresh an acknowledgement must be for a renewal (H2)
     * @param selfFenceAfter silence to the leader and half of the node set that fences (H3)
     * @param deviceWithin limit of a power-off hook (H3)
     * @param maxRestartsPerHour of a VM, then restart_limit (H6)
     */
    public record Ha(
            @Key(value = 30, min = 5, max = 600, unit = Unit.SECONDS, awaits = "high availability of VMs")
            Duration guardKillAfter,

            @Key(value = 10, min = 1, max = 300, unit = Unit.SECONDS, awaits = "high availability of VMs")
            Duration guardAckWindow,

            @Key(value = 45, min = 10, max = 3600, unit = Unit.SECONDS, awaits = "high availability of VMs")
            Duration selfFenceAfter,

            @Key(value = 30, min = 5, max = 600, unit = Unit.SECONDS, awaits = "high availability of VMs")
            Duration deviceWithin,

            @Key(value = 3, max = 100, awaits = "high availability of VMs")
            int maxRestartsPerHour) {}

    /**
     * Network: addresses and overlay (network.md).
     *
     * @param addressCooldown before an instance's address may be given again (A6)
     * @param nodeCooldown before a node's address may be given again (A6)
     * @param mtu of the overlay (O1)
     * @param wireguardPort UDP (O1)
     * @param keepalive of nodes behind NAT; 0 is off (O8)
     * @param echoEvery of the mesh (O10)
     * @param echoMissesDegraded missed echoes (O10)
     * @param echoMissesDown missed echoes (O10)
     * @param relay partial meshes are relayed (O11)
     * @param keyRotation life of an overlay key (O12)
     * @param internal between instances of one env (P1)
     * @param dnsTtl of answers (D4)
     * @param dnsNegativeTtl of negative answers (D4)
     * @param egress the most that an env may reach outside (E1)
     * @param egressList that, if {@code egress} is {@code list}: {@code [prefix]:port}
     * @param egressNat {@code always}: instances also leave under their node's address if the prefix is global (E2)
     * @param egressMail instances may open port 25 outside (E4)
     * @param ipv4Pool addresses that environments may take, as prefixes (A7)
     * @param ipv4Excluded what is in them and not given (A7)
     * @param flowsPerInstance tracked at once (E4)
     * @param newFlowsPerSecond of an instance (E4)
     */
    public record Network(
            @Key(value = 24, min = 1, max = 720, unit = Unit.HOURS)
            Duration addressCooldown,

            @Key(value = 30, min = 1, max = 365, unit = Unit.DAYS, awaits = "the overlay")
            Duration nodeCooldown,

            @Key(value = 1420, min = 1280, max = 9000, restart = true)
            int mtu,

            @Key(value = 51820, min = 1, max = 65535, restart = true)
            int wireguardPort,

            @Key(value = 25, max = 3600, unit = Unit.SECONDS)
            Duration keepalive,

            @Key(value = 5, min = 1, max = 60, unit = Unit.SECONDS)
            Duration echoEvery,

            @Key(value = 3, min = 1, max = 100) int echoMissesDegraded,

            @Key(value = 6, min = 1, max = 100) int echoMissesDown,

            @Key(value = 1, max = 1) boolean relay,

            @Key(value = 90, min = 1, max = 3650, unit = Unit.DAYS)
            Duration keyRotation,

            @Key(
                    words = "allow",
                    oneOf = {"allow", "deny"})
            String internal,

            @Key(value = 5, min = 1, max = 3600, unit = Unit.SECONDS)
            Duration dnsTtl,

            @Key(value = 2, min = 1, max = 3600, unit = Unit.SECONDS)
            Duration dnsNegativeTtl,

            @Key(
                    words = "internet",
                    oneOf = {"internet", "list", "none"})
            String egress,

            @Key(form = "\\[[0-9a-f:]{2,39}/[0-9]{1,3}\\]:[1-9][0-9]{0,4}")
            List<String> egressList,

            @Key(
                    words = "auto",
                    oneOf = {"auto", "always"})
            String egressNat,

            @Key(max = 1) boolean egressMail,

            @Key(form = "[0-9.]{7,15}/[0-9]{1,2}") List<String> ipv4Pool,

            @Key(form = "[0-9.]{7,15}(/[0-9]{1,2})?") List<String> ipv4Excluded,

            @Key(value = 10000, min = 100, max = 1000000) int flowsPerInstance,

            @Key(value = 500, min = 10, max = 100000) int newFlowsPerSecond) {
        public Network {
            egressList = List.copyOf(egressList);
            ipv4Pool = List.copyOf(ipv4Pool);
            ipv4Excluded = List.copyOf(ipv4Excluded);
        }
    }

    /**
     * Edge: ingress (ingress.md).
     *
     * @param sniffTimeout for a ClientHello (§2)
     * @param maxSniff of a ClientHello (§2)
     * @param connectTimeout to one backend (B3)
     * @param connectRetries other backends tried (B3)
     * @param connectWithin in all (B3)
     * @param ejectFailures connect failures that eject a backend (B4)
     * @param ejectFor at first; doubles (B4)
     * @param ejectMax at most (B4)
     * @param staleAfter without a server, then backends are probed (B5)
     * @param tlsIdle of a TLS connection (F4)
     * @param halfClosedIdle of a connection with one end closed (F2)
     * @param maxConnections of an edge (F5)
     * @param maxConnectionsPerRoute (F5)
     * @param maxConnectionsPerClient of a /64 or an IPv4 address (F5)
     * @param newConnectionsPerClient each second (F5)
     * @param drain open connections may last this long (C6)
     * @param hostnameReservation a freed name stays its org's (R2)
     * @param hostnameProof before a hostname is served (R2)
     * @param deniedPorts no route may listen on, besides those that nobody may (R5)
     * @param httpPort where edges accept plain HTTP, for redirects and ACME challenges
     * @param appDomain under which {@code vt launch} gives web apps a hostname; empty: it does not
     */
    public record Edge(
            @Key(value = 200, min = 10, max = 60000, unit = Unit.MS)
            Duration sniffTimeout,

            @Key(value = 8192, min = 1024, max = 16384) ByteSize maxSniff,

            @Key(value = 2000, min = 100, max = 60000, unit = Unit.MS)
            Duration connectTimeout,

            @Key(value = 2, max = 10) int connectRetries,

            @Key(value = 5000, min = 100, max = 120000, unit = Unit.MS)
            Duration connectWithin,

            @Key(value = 3, min = 1, max = 100) int ejectFailures,

            @Key(value = 5, min = 1, max = 600, unit = Unit.SECONDS)
            Duration ejectFor,

            @Key(value = 60, min = 1, max = 3600, unit = Unit.SECONDS)
            Duration ejectMax,

            @Key(value = 15, min = 5, max = 3600, unit = Unit.SECONDS)
            Duration staleAfter,

            @Key(value = 3600, min = 10, max = 86400, unit = Unit.SECONDS)
            Duration tlsIdle,

            @Key(value = 300, min = 10, max = 86400, unit = Unit.SECONDS)
            Duration halfClosedIdle,

            @Key(value = 100000, min = 100, max = 10000000) int maxConnections,

            @Key(value = 10000, min = 10, max = 10000000) int maxConnectionsPerRoute,

            @Key(value = 1000, min = 1, max = 1000000) int maxConnectionsPerClient,

            @Key(value = 200, min = 1, max = 1000000) int newConnectionsPerClient,

            @Key(value = 300, max = 3600, unit = Unit.SECONDS)
            Duration drain,

            @Key(value = 24, max = 720, unit = Unit.HOURS) Duration hostnameReservation,

            @Key(
                    words = "off",
                    oneOf = {"off", "txt"})
            String hostnameProof,

            @Key(min = 1, max = 65535) List<Integer> deniedPorts,
            @Key(value = 80, min = 1, max = 65535) int httpPort,
            @Key(words = "", form = ".{0,180}") String appDomain) {
        public Edge {
            deniedPorts = List.copyOf(deniedPorts);
        }
    }

    /**
     * Storage: volumes and pools (storage.md).
     *
     * @param poolWarnPercent free, below which a pool warns (ST3)
     * @param poolLowPercent free, below which it takes nothing new (ST3)
     * @param poolOvercommitPercent sum of sizes of the capacity (ST3)
     * @param undeleteWithin a deleted volume's bytes are held (ST8)
     * @param snapshotsPerVolume of users
     * @param snapshotLife unless kept
     * @param backupSnapshotLife of a snapshot made for a backup
     */
    public record Storage(
            @Key(value = 20, min = 1, max = 90) int poolWarnPercent,

            @Key(value = 10, min = 1, max = 90) int poolLowPercent,

            @Key(value = 100, min = 10, max = 1000) int poolOvercommitPercent,

            @Key(value = 72, max = 8760, unit = Unit.HOURS) Duration undeleteWithin,

            @Key(value = 3, max = 100) int snapshotsPerVolume,

            @Key(value = 7, min = 1, max = 365, unit = Unit.DAYS)
            Duration snapshotLife,

            @Key(value = 24, min = 1, max = 720, unit = Unit.HOURS)
            Duration backupSnapshotLife) {}

    /**
     * Backup: of the control plane (observability-and-ops.md §8) and of volumes (storage.md).
     *
     * @param segmentEvery at the latest a segment is shipped
     * @param segmentSize or when it has this many bytes
     * @param fullEvery a full backup
     * @param controlPlaneKeepLast files that a server keeps of those it made (cluster.md B1)
     * @param stores where backups of volumes go, {@code NAME=dir:/PATH} or {@code NAME=s3:URL/BUCKET[/PREFIX] ENV}; the first gets new ones (ST11)
     * @param volumeEvery a backup of each volume (ST16)
     * @param volumesAtOncePerNode (ST16)
     * @param volumeKeepLast good ones (ST17)
     * @param drillEvery a backup of each org is restored, checked and thrown away (ST18)
     */
    public record Backup(
            @Key(value = 60, min = 1, max = 3600, unit = Unit.SECONDS, awaits = "continuous backup")
            Duration segmentEvery,

            @Key(value = 1L << 20, min = 65536, max = 64L << 20, awaits = "continuous backup")
            ByteSize segmentSize,

            @Key(value = 24, min = 1, max = 720, unit = Unit.HOURS, awaits = "continuous backup")
            Duration fullEvery,

            @Key(value = 7, min = 1, max = 100) int controlPlaneKeepLast,

            @Key(
                    form =
                            "[a-z][a-z0-9-]{0,31}=(dir:/[A-Za-z0-9._/-]{1,255}"
                                    + "|s3:https?://[A-Za-z0-9._:\\[\\]-]{1,255}/[a-z0-9][a-z0-9.-]{2,62}(/[A-Za-z0-9._/-]{1,255})?( env_[0-9a-z]{1,64})?)")
            List<String> stores,

            @Key(value = 24, min = 1, max = 720, unit = Unit.HOURS)
            Duration volumeEvery,

            @Key(value = 2, min = 1, max = 32) int volumesAtOncePerNode,

            @Key(value = 14, min = 1, max = 1000) int volumeKeepLast,

            @Key(value = 30, min = 1, max = 365, unit = Unit.DAYS)
            Duration drillEvery) {
        public Backup {
            stores = List.copyOf(stores);
        }
    }

    /**
     * Retention: how long things are kept.
     *
     * @param idempotency answers to idempotency keys (api.md A8)
     * @param workloadLogs what a new environment begins with (exec-and-logs.md §7)
     * @param deletedBackups backups of a deleted volume (ST8)
     * @param credentials after expiry (state.md §5)
     */
    public record Retention(
            @Key(value = 24, min = 24, max = 168, unit = Unit.HOURS)
            Duration idempotency,

            @Key(value = 7, min = 1, max = 30, unit = Unit.DAYS)
            Duration workloadLogs,

            @Key(value = 7, max = 365, unit = Unit.DAYS) Duration deletedBackups,

            @Key(value = 30, min = 1, max = 365, unit = Unit.DAYS, awaits = "the side records' owners")
            Duration credentials) {}

    /**
     * Kernel and init of new guests (runtime.md RT18).
     *
     * @param bundle the default
     * @param fallback takes its place when it fails; if both are the same, nothing does
     * @param rollbackBoots it is judged once there were so many in ten minutes
     * @param rollbackPercent of them that failed, from which on it is set back
     */
    public record Kernel(
            @Key(words = OWN, form = NAME) String bundle,
            @Key(words = OWN, form = NAME) String fallback,
            @Key(value = 20, min = 1, max = 10000) int rollbackBoots,
            @Key(value = 10, min = 1, max = 100) int rollbackPercent) {
        /** On each node the bundle that its agent was started with. */
        public static final String OWN = "own";

        static final String NAME = OWN + "|" + NodePlan.KERNEL_BUNDLE_NAME;
    }

    /**
     * Image registries.
     *
     * @param privateHosts registries with private addresses that servers and nodes may pull from: {@code host}, {@code host:port} or a
     *     CIDR range
     */
    public record Registry(
            @Key(form = "[A-Za-z0-9.:/\\[\\]-]{1,255}") List<String> privateHosts) {
        public Registry {
            privateHosts = List.copyOf(privateHosts);
        }
    }

    /**
     * Logs of workloads (exec-and-logs.md §7).
     *
     * @param forwarders where each node sends the lines of its instances besides keeping them: {@code NAME=URL}, with the environment whose secrets hold
     *     its credentials after a space, or {@code NAME=file}
     */
    public record Logs(
            @Key(
                    form =
                            "[a-z][a-z0-9-]{0,31}=(file|[a-z+]{3,10}://[A-Za-z0-9._~:/\\[\\]-]{1,255}( env_[0-9a-z]{1,64})?)")
            List<String> forwarders) {
        public Logs {
            forwarders = List.copyOf(forwarders);
        }
    }

    /**
     * Certificates of servers, nodes and edges (security.md SC-6). Those that are out there keep the life they were given.
     *
     * @param life of each that is issued; renewed from two thirds on
     * @param overlap for which the one before is taken beside its successor
     */
    public record Certificates(
            @Key(value = 30, min = 1, max = 90, unit = Unit.DAYS)
            Duration life,

            @Key(value = 24, min = 1, max = 24, unit = Unit.HOURS)
            Duration overlap) {}

    /**
     * The CA from which HTTP routes get their certificates (RFC 8555).
     *
     * @param directory its URL; a server with {@code --dev} never contacts the default
     * @param email the contact of the cluster's account; may be empty
     * @param trustedCa PEM certificates to trust for the directory's own HTTPS; empty: those of the system
     * @param dnsServer {@code HOST[:PORT]} that the DNS check of hostnames asks; empty: the system's name servers
     */
    public record Acme(
            @Key(words = DEFAULT_DIRECTORY, form = ".{1,512}")
            String directory,

            @Key(words = "", form = ".{0,254}") String email,
            @Key(words = "", form = "(?s).{0,16384}") String trustedCa,
            @Key(words = "", form = ".{0,260}") String dnsServer) {
        public static final String DEFAULT_DIRECTORY = "https://acme-v02.api.letsencrypt.org/directory";
    }

    /**
     * Limits: of the API (api.md §8).
     *
     * @param body of a request
     * @param pageItems of a list
     * @param eventPageItems of events
     * @param eventStreamsPerOrg open at once
     * @param execPerInstance sessions at once
     * @param execPerEnv sessions at once
     * @param execGrantsPerHour of an org
     * @param readsPerMinute of an org and subject
     * @param writesPerMinute of an org and subject
     * @param signInsPerMinute of an address
     * @param tokensPerMinute of a principal
     * @param logStreamsPerOrg open at once
     * @param logStreamsPerToken open at once
     */
    public record Limits(
            @Key(value = 1L << 20, min = 65536, max = 8L << 20)
            ByteSize body,

            @Key(value = 200, min = 50, max = 200) int pageItems,
            @Key(value = 1000, min = 100, max = 1000) int eventPageItems,
            @Key(value = 20, min = 1, max = 10000) int eventStreamsPerOrg,
            @Key(value = 2, min = 1, max = 100) int execPerInstance,
            @Key(value = 10, min = 1, max = 1000) int execPerEnv,
            @Key(value = 100, min = 1, max = 100000) int execGrantsPerHour,

            @Key(value = 1000, min = 10, max = 1000000) int readsPerMinute,

            @Key(value = 100, min = 1, max = 1000000) int writesPerMinute,

            @Key(value = 10, min = 1, max = 10000) int signInsPerMinute,

            @Key(value = 30, min = 1, max = 10000) int tokensPerMinute,

            @Key(value = 20, min = 1, max = 10000) int logStreamsPerOrg,

            @Key(value = 10, min = 1, max = 10000) int logStreamsPerToken) {}

    /**
     * Sites: jobs on site hosts (sites.md).
     *
     * @param jobAttempts of a job (J3)
     * @param jobTimeout of one attempt (J4)
     * @param jobSilence of a job, then it has failed (J4)
     * @param jobLogs of a job's events (J8)
     * @param freshBackup how old a backup may be before an update (D4)
     * @param driftCheck how old a check may be before a promotion (R2)
     * @param automaticRollback a release older than this is not rolled back by itself
     * @param backups of a site
     */
    public record Sites(
            @Key(value = 3, min = 1, max = 4, awaits = "sites")
            int jobAttempts,

            @Key(value = 30, min = 1, max = 1440, unit = Unit.MINUTES, awaits = "sites")
            Duration jobTimeout,

            @Key(value = 5, min = 1, max = 1440, unit = Unit.MINUTES, awaits = "sites")
            Duration jobSilence,

            @Key(value = 14, min = 1, max = 365, unit = Unit.DAYS, awaits = "sites")
            Duration jobLogs,

            @Key(value = 60, min = 1, max = 10080, unit = Unit.MINUTES, awaits = "sites")
            Duration freshBackup,

            @Key(value = 15, min = 1, max = 1440, unit = Unit.MINUTES, awaits = "sites")
            Duration driftCheck,

            @Key(value = 30, max = 1440, unit = Unit.MINUTES, awaits = "sites")
            Duration automaticRollback,

            @Key(value = 30, min = 1, max = 3650, unit = Unit.DAYS, awaits = "sites")
            Duration backups) {}
}
