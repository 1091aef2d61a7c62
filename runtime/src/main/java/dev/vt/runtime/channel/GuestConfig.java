package dev.vt.runtime.channel;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.runtime.VolumeBinds;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The configuration that a guest's init needs to boot one workload. Init validates all of it and rejects unknown keys
 * ({@code config_invalid}). It never contains a secret, and is at most 1 MiB as JSON.
 *
 * @param version always {@link #VERSION}
 * @param instanceId must equal {@code vt.id} of the kernel command line
 * @param hostname at most 63 characters of {@code a-z 0-9 -}
 * @param process the workload
 * @param prestart at most 2 commands that run to completion before the workload, in order, as its user
 * @param network null for loopback only
 * @param secrets whether init must fetch {@code /run/secrets/platform.env} before it continues
 * @param scratch where writes to the root file system go
 * @param scratchBytes with {@code KEPT}, the size for its file system, because a restored guest does not know the size
 *     of the disk
 * @param volumes attached disks, at most 8
 * @param stopSignal sent to the workload on stop: {@code TERM INT HUP QUIT USR1 USR2} or {@code KILL}
 * @param stopGraceMs the time between that signal and the kill, unless the stop message overrides it; 0 to 3 600 000
 * @param secretsEnv also pass the secrets as environment variables; an older init rejects this
 * @param secretsFiles also write one file per secret; an older init rejects this
 * @param imageStopSignal 1 to 64; replaces {@code stopSignal} and goes to the main process only; an older init ignores
 *     this
 * @param task if true, init drops no output and waits until the host has received it and the exit code; an older init
 *     ignores this
 * @param files at most 32, written after the volumes are mounted; an older init rejects this
 * @param substituteSecrets the names for which init replaces {@code ${secret:NAME}} in commands, variables and files; an older init rejects this
 * @param binds with shares, the disk after the volumes holds the NFS modules; an older init rejects this
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record GuestConfig(
        int version,
        String instanceId,
        String hostname,
        Process process,
        List<Prestart> prestart,
        @Nullable Network network,
        boolean secrets,
        Scratch scratch,
        @Nullable Long scratchBytes,
        List<Volume> volumes,
        String stopSignal,
        int stopGraceMs,

        @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean secretsEnv,

        @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean secretsFiles,

        @JsonProperty("x_image_stop_signal") @Nullable Integer imageStopSignal,
        @JsonProperty("x_task") @Nullable Boolean task,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<File> files,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<String> substituteSecrets,

        @Nullable VolumeBinds binds) {
    public static final int VERSION = 1;

    public GuestConfig {
        prestart = List.copyOf(prestart);
        volumes = List.copyOf(volumes);
        files = List.copyOf(files);
        substituteSecrets = List.copyOf(substituteSecrets);
    }

    /** With the secrets as one file and no stop signal from the image. */
    public GuestConfig(
            int version,
            String instanceId,
            String hostname,
            Process process,
            List<Prestart> prestart,
            @Nullable Network network,
            boolean secrets,
            Scratch scratch,
            @Nullable Long scratchBytes,
            List<Volume> volumes,
            String stopSignal,
            int stopGraceMs) {
        this(
                version,
                instanceId,
                hostname,
                process,
                prestart,
                network,
                secrets,
                scratch,
                scratchBytes,
                volumes,
                stopSignal,
                stopGraceMs,
                false,
                false,
                null,
                null,
                List.of(),
                List.of(),
                null);
    }

    /** A file that belongs to the user of the workload. Missing directories are created. */
    public record File(String path, String content, boolean executable) {}

    /**
     * The workload process. The host resolves user and group names; init uses only numeric ids.
     *
     * @param argv at least one element; a first element without a slash is looked up in {@code PATH} of {@code vars}
     * @param workdir absolute; created if missing
     * @param vars the whole environment; nothing is inherited
     * @param uid 0 to 2³²−2
     * @param gid primary group
     * @param groups supplementary groups, at most 64
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Process(
            List<String> argv, String workdir, Map<String, String> vars, long uid, long gid, List<Long> groups) {
        public Process {
            argv = List.copyOf(argv);
            vars = Map.copyOf(vars);
            groups = List.copyOf(groups);
        }
    }

    /**
     * A command that runs before the workload.
     *
     * @param timeoutS 1 to 3600; on timeout the command is killed and the boot fails with {@code prestart_failed}
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Prestart(List<String> argv, int timeoutS) {
        public Prestart {
            argv = List.copyOf(argv);
        }
    }

    /**
     * The configuration of {@code eth0}.
     *
     * @param address IPv6, without prefix length; assigned as /128
     * @param gateway IPv6, link-local
     * @param mtu 1280 to 9000
     * @param dns IPv6 resolvers, at most 3
     * @param search domains for {@code /etc/resolv.conf}, at most 6
     * @param joined additional interfaces, at most 3; an older init rejects them
     * @param udpPorts those that init relays to a workload that listens only on IPv4; an older init rejects them
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Network(
            String address,
            String gateway,
            int mtu,
            List<String> dns,
            List<String> search,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Joined> joined,

            @JsonProperty("x_ipv4") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Ipv4 ipv4,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Integer> udpPorts) {
        public Network {
            udpPorts = List.copyOf(udpPorts);
            dns = List.copyOf(dns);
            search = List.copyOf(search);
            joined = List.copyOf(joined);
        }

        /** With only IPv6 on {@code eth0}. */
        public Network(String address, String gateway, int mtu, List<String> dns, List<String> search) {
            this(address, gateway, mtu, dns, search, List.of(), null, List.of());
        }
    }

    /**
     * The IPv4 settings of {@code eth0}. An older init ignores them.
     *
     * @param address with prefix length
     * @param dns addresses of either family, which replace the network's resolvers
     */
    public record Ipv4(String address, String gateway, List<String> dns) {
        public Ipv4 {
            dns = List.copyOf(dns);
        }
    }

    /**
     * An additional interface, without a gateway.
     *
     * @param mac identifies the interface to init
     * @param mtu 1280 to 9000
     * @param ipv6 with prefix length
     * @param ipv4 with prefix length, or null
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Joined(
            String mac, int mtu, String ipv6, @Nullable String ipv4) {}

    /** The backing store for writes to the root file system: {@code vdb} as ext4, or memory. */
    public enum Scratch {
        @JsonProperty("disk")
        DISK,
        /** {@code vdb} as ext4, retaining the writes of earlier boots. */
        @JsonProperty("kept")
        KEPT,
        @JsonProperty("memory")
        MEMORY
    }

    /**
     * An attached volume; the first is {@code vdc}. Init identifies it by UUID, not by device order.
     *
     * @param path absolute mount point; never at, under or above {@code /proc /sys /dev /run/secrets /run/vt}
     * @param fsUuid of the ext4 superblock, lower case with dashes
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Volume(String path, String fsUuid, boolean readOnly) {}
}
