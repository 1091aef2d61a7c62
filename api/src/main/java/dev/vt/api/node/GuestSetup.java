package dev.vt.api.node;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a VM that boots by firmware is given besides its disks.
 *
 * @param userDataId the cloud-init user data, which the node fetches like a version of secrets; absent if there is none
 * @param userDataRevision how often user data was set; each revision is a new instance for cloud-init
 * @param iso the image that holds the medium of the CD-ROM drive; absent if the drive is empty
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record GuestSetup(@Nullable String userDataId, int userDataRevision, WorkloadSpec.@Nullable Image iso) {
    public static final GuestSetup NONE = new GuestSetup(null, 0, null);

    /** The capability that these settings and an empty root disk require. Agents that ignore them do not report it. */
    public static final String CAPABILITY = "guest_setup";

    /** The command of an exec session without a terminal whose input and output are the VNC stream of the VM's display. */
    public static final List<String> DISPLAY_COMMAND = List.of("vnc");

    /** The member of a heartbeat's observed state that has the {@code run_epoch} and {@code state} of guest agents by VM id. */
    public static final String OBSERVED_AGENTS = "guest_agents";

    public static GuestSetup of(WorkloadSpec spec) {
        WorkloadSpec.Boot boot = spec.boot();
        return boot == null || boot.guest() == null ? NONE : boot.guest();
    }
}
