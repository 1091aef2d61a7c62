package dev.vt.runtime;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;

/**
 * The bind mounts of a guest and its part in sharing volumes. Init makes the mounts in a VM, and the host in a container.
 *
 * @param mounts parents first
 * @param serverId the VM that holds the shares; empty without shares, like its address
 * @param serves whether the guest serves its volumes instead of running a workload
 */
@JsonNaming(SnakeCaseStrategy.class)
public record VolumeBinds(
        List<Mount> mounts, List<Share> shares, @JsonIgnore String serverId, String serverAddress, boolean serves) {
    public VolumeBinds {
        mounts = List.copyOf(mounts);
        shares = List.copyOf(shares);
    }

    /** Mounts a source, which lies in a volume or a share, at a path. */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Mount(String source, String path, boolean readOnly, boolean file) {}

    /** A volume of the server. It has the same path in both guests. */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Share(String path, boolean readOnly) {}
}
