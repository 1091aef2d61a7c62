package dev.vt.api.node;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One instance, resolved by the server; the agent never reads a manifest (runtime.md §2, WorkloadSpec v1).
 * {@code specHash} is the SHA-256 of the RFC 8785 form without {@code generation}, {@code deploy_id} and itself (RT8). It also leaves
 * out {@code startup} and {@code lifecycle.stop_signal_explicit}: instances that run since before these existed keep their hashes.
 *
 * @param specVersion {@link #V2} if an agent that only knows {@link #V1} would run the process wrongly; such an agent then refuses it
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
    public static final String V1 = "v1";
    /** Adds {@code process.args}, {@code secrets.env} and {@code secrets.files}. */
    public static final String V2 = "v2";

    /** Documents from before there were mounts have none. */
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
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Startup(int timeoutS, @Nullable Integer port, boolean awaitPorts) {}

    /**
     * @param ref the reference a person wrote, for display
     * @param repository {@code host[:port]/name}, where {@code digest} is pulled from
     * @param indexDigest the index the tag pointed at, if it was one
     * @param digest the per-architecture manifest: the only thing ever pulled
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Image(
            @Nullable String ref,
            String repository,
            @Nullable String indexDigest,
            String digest,
            String os,
            String arch) {}

    /**
     * @param argv empty: the image's entrypoint and command
     * @param workdir absent: the image's
     * @param user absent: the image's; name or number, optionally {@code :group}
     * @param args replace the image's command and follow {@code argv} or the image's entrypoint; absent is not the same as empty
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Process(
            List<String> argv,
            @Nullable String workdir,
            Map<String, String> vars,
            @Nullable String user,
            List<Prestart> prestart,
            @Nullable List<String> args) {
        public Process {
            argv = List.copyOf(argv);
            vars = Map.copyOf(vars);
            prestart = List.copyOf(prestart);
            args = args == null ? null : List.copyOf(args);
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

    /** A command that runs to its end before the workload, as the workload's user. */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Prestart(List<String> argv, int timeoutS) {
        public Prestart {
            argv = List.copyOf(argv);
        }
    }

    /** CPU is a soft weight, memory a hard cap (DECISIONS 13). */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Resources(int cpuMillis, long memoryBytes, long scratchBytes, int vcpus, int cpuWeight) {}

    /**
     * @param address the instance's overlay IPv6 address, without prefix length
     * @param joined further interfaces, {@code eth1} first; only of VMs that people own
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
        /** Documents from before there were networks have none. */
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
     * An interface in a network that people made (network.md §5).
     *
     * @param mac of the interface
     * @param ipv6 address with the network's prefix length
     * @param ipv4 the same; absent: the network has none
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Joined(
            String networkId,
            String mac,
            int mtu,
            String ipv6,
            @Nullable String ipv4) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record Port(String name, int port, String protocol) {}

    /** @param type {@code tcp} or {@code http}; times in seconds */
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
            int failure) {}

    /**
     * @param versionId absent only while nothing is required
     * @param env the values are also environment variables
     * @param files the values are also files, {@code /run/secrets/NAME}
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Secrets(
            boolean required,
            @Nullable String versionId,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            boolean env,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            boolean files) {
        /** Delivered only as {@code /run/secrets/platform.env}. */
        public Secrets(boolean required, @Nullable String versionId) {
            this(required, versionId, false, false);
        }
    }

    /**
     * A volume in the guest (storage.md §3), at most 8, by ascending volume id.
     *
     * @param path absolute, never at, under or above what {@code RT20} names
     * @param fsUuid what init must find on the device (RT19)
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Mount(String volumeId, String path, boolean readOnly, String fsUuid) {}

    /**
     * @param stopSignal {@code TERM} gives way to the image's STOPSIGNAL unless {@code stopSignalExplicit}
     * @param restart {@code always}, {@code on-failure} or {@code never}
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Lifecycle(
            String stopSignal,
            int stopGraceS,
            String restart,
            int maxRetries,
            int backoffS,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            boolean stopSignalExplicit) {
        public Lifecycle(String stopSignal, int stopGraceS, String restart, int maxRetries, int backoffS) {
            this(stopSignal, stopGraceS, restart, maxRetries, backoffS, false);
        }
    }

    /**
     * @param start {@code cold} or {@code snapshot}
     * @param firmware {@code bios} or {@code uefi}: the image holds a disk, which brings its own kernel; absent: a root file system
     * @param sshKeys whom the system on that disk lets in: public keys as OpenSSH writes them
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Boot(
            @Nullable String driver,
            @Nullable String kernelBundle,
            String start,
            @Nullable String firmware,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> sshKeys) {
        /** Documents from before there were keys have none. */
        @SuppressWarnings("NullAway")
        public Boot {
            sshKeys = sshKeys == null ? List.of() : List.copyOf(sshKeys);
        }

        /** Of a root file system. */
        public Boot(@Nullable String driver, @Nullable String kernelBundle, String start) {
            this(driver, kernelBundle, start, null, List.of());
        }
    }
}
