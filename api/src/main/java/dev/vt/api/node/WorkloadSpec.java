package dev.vt.api.node;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The specification of one instance, resolved by the server; the agent never reads a manifest. {@code specHash} is the
 * SHA-256 of the RFC 8785 form without {@code generation}, {@code deploy_id} and the hash itself. It also omits
 * {@code startup}, {@code lifecycle.stop_signal_explicit} and {@code image.pull_always}, so that instances started by
 * versions without these fields keep their hashes.
 *
 * @param specVersion the lowest version that has all settings of the process, so that an older agent refuses it instead of running it
 *     incorrectly
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record WorkloadSpec(
        String specVersion,
        String orgId,
        String appId,
        String envId,
        String processType,
        String instanceId,
        String releaseId,
        @Nullable String deployId,
        String manifestHash,
        String groupSpecHash,
        String specHash,
        Image image,
        Process process,
        Resources resources,
        Network network,
        @Nullable Health health,
        @Nullable Secrets secrets,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Mount> mounts,
        Lifecycle lifecycle,
        @Nullable Boot boot,
        @Nullable Startup startup) {
    /** Reported with each driver by agents that resolve aliases and install project files. */
    public static final String STACK_CAPABILITY = "aliases_and_copies";

    public static final String V1 = "v1";
    /** Adds {@code process.args}, {@code secrets.env} and {@code secrets.files}. */
    public static final String V2 = "v2";
    /** Adds {@code process.files}, {@code health.headers}, {@code health.command} and {@code secrets.only}. */
    public static final String V3 = "v3";
    /** Adds {@code secrets.substitute}. */
    public static final String V4 = "v4";
    /** Adds UDP ports, {@code process.binds} and the server of shared volumes. */
    public static final String V5 = "v5";

    /** Documents of older servers have no mounts. */
    @SuppressWarnings("NullAway")
    public WorkloadSpec {
        mounts = mounts == null ? List.of() : List.copyOf(mounts);
    }

    /** Without start-up settings. */
    public WorkloadSpec(
            String specVersion,
            String orgId,
            String appId,
            String envId,
            String processType,
            String instanceId,
            String releaseId,
            @Nullable String deployId,
            String manifestHash,
            String groupSpecHash,
            String specHash,
            Image image,
            Process process,
            Resources resources,
            Network network,
            @Nullable Health health,
            @Nullable Secrets secrets,
            List<Mount> mounts,
            Lifecycle lifecycle,
            @Nullable Boot boot) {
        this(
                specVersion,
                orgId,
                appId,
                envId,
                processType,
                instanceId,
                releaseId,
                deployId,
                manifestHash,
                groupSpecHash,
                specHash,
                image,
                process,
                resources,
                network,
                health,
                secrets,
                mounts,
                lifecycle,
                boot,
                null);
    }

    /**
     * How a process that has ports or a health check becomes ready.
     *
     * @param timeoutS how long a boot may fail its health check before it has passed once
     * @param port the value of {@code PORT}, unless a variable or secret sets it; absent: the process declares no port
     * @param awaitPorts without a health check, it is ready only once every declared TCP port accepts connections
     * @param hostname the name that an HTTP check asks for; absent: the process has no route with a hostname
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Startup(
            int timeoutS,
            @Nullable Integer port,
            boolean awaitPorts,
            @Nullable String hostname) {
        /** Without a hostname. */
        public Startup(int timeoutS, @Nullable Integer port, boolean awaitPorts) {
            this(timeoutS, port, awaitPorts, null);
        }
    }

    /**
     * The image to run.
     *
     * @param ref the reference as the user wrote it, for display
     * @param repository {@code host[:port]/name}, from which {@code digest} is pulled
     * @param indexDigest the index that the tag pointed to, if any
     * @param digest the manifest for this architecture; images are pulled only by this digest
     * @param pullAlways whether each boot requires the registry to serve the digest, even if the image is cached
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Image(
            @Nullable String ref,
            String repository,
            @Nullable String indexDigest,
            String digest,
            String os,
            String arch,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            boolean pullAlways) {
        /** An image that is pulled only if it is not cached. */
        public Image(
                @Nullable String ref,
                String repository,
                @Nullable String indexDigest,
                String digest,
                String os,
                String arch) {
            this(ref, repository, indexDigest, digest, os, arch, false);
        }

        /** Returns whether there is nothing to pull, because the VM started with an empty disk. */
        public boolean hasNoContent() {
            return digest.isEmpty();
        }

        public Image withoutPullAlways() {
            return new Image(ref, repository, indexDigest, digest, os, arch);
        }
    }

    /**
     * The command to run and its environment.
     *
     * @param argv empty: the image's entrypoint and command
     * @param workdir absent: the image's
     * @param user absent: the image's; name or number, optionally {@code :group}
     * @param args replace the image's command and follow {@code argv} or the image's entrypoint; absent is not the same
     *     as empty
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Process(
            List<String> argv,
            @Nullable String workdir,
            Map<String, String> vars,
            @Nullable String user,
            List<Prestart> prestart,
            @Nullable List<String> args,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<File> files,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<Bind> binds) {
        public Process {
            binds = List.copyOf(binds);
            files = List.copyOf(files);
            argv = List.copyOf(argv);
            vars = Map.copyOf(vars);
            prestart = List.copyOf(prestart);
            args = args == null ? null : List.copyOf(args);
        }

        /** Without bind mounts. */
        public Process(
                List<String> argv,
                @Nullable String workdir,
                Map<String, String> vars,
                @Nullable String user,
                List<Prestart> prestart,
                @Nullable List<String> args,
                List<File> files) {
            this(argv, workdir, vars, user, prestart, args, files, List.of());
        }

        public boolean sharesVolumes() {
            return binds.stream().anyMatch(Bind::shared);
        }

        /** Without files. */
        public Process(
                List<String> argv,
                @Nullable String workdir,
                Map<String, String> vars,
                @Nullable String user,
                List<Prestart> prestart,
                @Nullable List<String> args) {
            this(argv, workdir, vars, user, prestart, args, List.of());
        }

        /** Without {@code args}. */
        public Process(
                List<String> argv,
                @Nullable String workdir,
                Map<String, String> vars,
                @Nullable String user,
                List<Prestart> prestart) {
            this(argv, workdir, vars, user, prestart, null);
        }
    }

    /** A command that runs to completion before the workload, as the workload's user. */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Prestart(List<String> argv, int timeoutS) {
        public Prestart {
            argv = List.copyOf(argv);
        }
    }

    /**
     * The resources of an instance. CPU is a soft weight; memory is a hard limit.
     *
     * @param disks the data disks, sorted by slot; only for standalone VMs
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Resources(
            int cpuMillis,
            long memoryBytes,
            long scratchBytes,
            int vcpus,
            int cpuWeight,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<DataDisk> disks) {
        /** Documents of older servers have no disks. */
        @SuppressWarnings("NullAway")
        public Resources {
            disks = disks == null ? List.of() : List.copyOf(disks);
        }

        /** Without data disks. */
        public Resources(int cpuMillis, long memoryBytes, long scratchBytes, int vcpus, int cpuWeight) {
            this(cpuMillis, memoryBytes, scratchBytes, vcpus, cpuWeight, List.of());
        }
    }

    /**
     * The network configuration of an instance.
     *
     * @param address the instance's overlay IPv6 address, without prefix length
     * @param joined additional interfaces, starting with {@code eth1}; only for standalone VMs
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Network(
            String address,
            String gateway,
            int mtu,
            List<String> dns,
            List<String> search,
            List<Port> ports,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Joined> joined) {
        /** Documents of older servers have no joined networks. */
        @SuppressWarnings("NullAway")
        public Network {
            dns = List.copyOf(dns);
            search = List.copyOf(search);
            ports = List.copyOf(ports);
            joined = joined == null ? List.of() : List.copyOf(joined);
        }

        /** With {@code eth0} only. */
        public Network(
                String address, String gateway, int mtu, List<String> dns, List<String> search, List<Port> ports) {
            this(address, gateway, mtu, dns, search, ports, List.of());
        }
    }

    /**
     * An interface in a user-defined network.
     *
     * @param mac the interface's MAC address
     * @param ipv6 its address with the network's prefix length
     * @param ipv4 likewise; absent if the network has no IPv4
     * @param lan absent for a private network
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Joined(
            String networkId,
            String mac,
            int mtu,
            String ipv6,
            @Nullable String ipv4,
            @Nullable Lan lan) {
        /** Creates an interface in a private network. */
        public Joined(String networkId, String mac, int mtu, String ipv6, @Nullable String ipv4) {
            this(networkId, mac, mtu, ipv6, ipv4, null);
        }
    }

    /**
     * The LAN of a bridged network. The guest has only its link-local address, and asks the LAN for others.
     *
     * @param bridge the name of a bridge or an Ethernet interface of the host
     * @param vlan the 802.1Q id; 0 for untagged frames
     */
    public record Lan(String bridge, int vlan) {}

    /** A file that the guest's init writes before it starts the process. */
    public record File(String path, String content, boolean executable) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record Port(String name, int port, String protocol) {}

    /**
     * A health check. Times are in seconds.
     *
     * @param type {@code tcp}, {@code http} or {@code command}
     * @param port 0 if a command check has none
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Health(
            String type,
            int port,
            @Nullable String path,
            int intervalS,
            int timeoutS,
            int graceS,
            int success,
            int failure,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            Map<String, String> headers,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<String> command) {
        public Health {
            command = List.copyOf(command);
            headers = Collections.unmodifiableMap(new TreeMap<>(headers));
        }

        /** Without headers or a command. */
        public Health(
                String type,
                int port,
                @Nullable String path,
                int intervalS,
                int timeoutS,
                int graceS,
                int success,
                int failure) {
            this(type, port, path, intervalS, timeoutS, graceS, success, failure, Map.of(), List.of());
        }
    }

    /**
     * The secrets of an instance and how they are delivered.
     *
     * @param versionId may be absent only if secrets are not required
     * @param env whether the values are also environment variables
     * @param files whether the values are also files, {@code /run/secrets/NAME}
     * @param only the secret for each name that the instance receives; absent if it receives all
     * @param substitute the names whose references init replaces; the instance does not start if one is missing
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Secrets(
            boolean required,
            @Nullable String versionId,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            boolean env,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            boolean files,

            @Nullable Map<String, String> only,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<String> substitute) {
        /** Reported with each driver by agents that know {@link #substitute}. */
        public static final String SUBSTITUTION_CAPABILITY = "secret_substitution";

        public Secrets {
            substitute = List.copyOf(substitute);
            only = only == null ? null : Collections.unmodifiableMap(new TreeMap<>(only));
        }

        /** Without substitution. */
        public Secrets(
                boolean required,
                @Nullable String versionId,
                boolean env,
                boolean files,
                @Nullable Map<String, String> only) {
            this(required, versionId, env, files, only, List.of());
        }

        /** Delivered only as {@code /run/secrets/platform.env}. */
        public Secrets(boolean required, @Nullable String versionId) {
            this(required, versionId, false, false, null);
        }
    }

    /**
     * A volume that is mounted in the guest. An instance has at most 8, sorted by volume id.
     *
     * @param path absolute; must not be at, below or above a path that the guest's init reserves
     * @param fsUuid the file system UUID that init must find on the device
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Mount(String volumeId, String path, boolean readOnly, String fsUuid) {}

    /**
     * A bind mount of a volume or of a part of it. They are sorted by path.
     *
     * @param volumePath the path of a {@link Mount} of this instance or, if it is shared, of the environment's server
     * @param subpath empty for the whole volume
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Bind(
            String volumePath, String subpath, String path, boolean readOnly, boolean file, boolean shared) {}

    /**
     * How an instance is stopped and restarted.
     *
     * @param stopSignal the image's STOPSIGNAL overrides {@code TERM} unless {@code stopSignalExplicit} is set
     * @param restart {@code always}, {@code on-failure} or {@code never}
     * @param sleepAfterS the idle time after which the instance sleeps; 0 if it never does
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Lifecycle(
            String stopSignal,
            int stopGraceS,
            String restart,
            int maxRetries,
            int backoffS,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            boolean stopSignalExplicit,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            int sleepAfterS) {
        public Lifecycle(String stopSignal, int stopGraceS, String restart, int maxRetries, int backoffS) {
            this(stopSignal, stopGraceS, restart, maxRetries, backoffS, false, 0);
        }
    }

    /**
     * How a guest boots.
     *
     * @param start {@code cold} or {@code snapshot}
     * @param firmware {@code bios} or {@code uefi} if the image contains a bootable disk with its own kernel; absent
     *     for a root file system
     * @param sshKeys the public keys, in OpenSSH format, that the system on that disk authorizes
     * @param nested whether the guest may run VMs of its own; only for standalone VMs
     * @param guest absent if the VM has never had user data and has no ISO
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Boot(
            @Nullable String driver,
            @Nullable String kernelBundle,
            String start,
            @Nullable String firmware,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> sshKeys,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            boolean nested,

            @Nullable GuestSetup guest) {
        /** The driver capability that {@link #nested} requires. Agents that ignore the setting do not report it. */
        public static final String NESTED_CAPABILITY = "nested_virtualization";

        /** Documents of older servers have no SSH keys. */
        @SuppressWarnings("NullAway")
        public Boot {
            sshKeys = sshKeys == null ? List.of() : List.copyOf(sshKeys);
        }

        /** Creates the settings for booting a root file system. */
        public Boot(@Nullable String driver, @Nullable String kernelBundle, String start) {
            this(driver, kernelBundle, start, null, List.of(), false, null);
        }
    }
}
