package dev.vt.api.node;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A backup of all disks of a standalone VM, reported by a {@code JobStatus} with its id. It stays in the plan until the
 * server has received its result; removing it earlier cancels it. The node gets the key and the store from
 * {@code NodePlane.JobCredentials}.
 *
 * @param repository the path of the repository within the store
 * @param maxPauseSeconds a backup that would pause the VM for longer fails with {@code pause_limit}
 * @param purge earlier backups to remove from the store first. If that fails, the backup continues, and its status
 *     has a detail
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record VmBackupJob(
        String backupId,
        String repository,
        long maxPauseSeconds,
        @Nullable Purge purge) {
    /** Reported with each driver. Older agents refuse a plan that contains a backup or a restore of a VM. */
    public static final String CAPABILITY = "vm_backups";

    /** The reason code of a backup that exceeded {@link #maxPauseSeconds}. */
    public static final String PAUSE_LIMIT = "pause_limit";

    /** Backups in one repository that has the same store and key as the job's own. */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Purge(String repository, List<String> backupIds) {
        public Purge {
            backupIds = List.copyOf(backupIds);
        }
    }

    /**
     * The backup that a restore reads.
     *
     * @param sha256 the expected digest of the backup's stream
     * @param disks the data disks to restore: the id that each had in the backup, by its id in the VM's plan
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Source(String backupId, String repository, String sha256, Map<String, String> disks) {
        public Source {
            disks = Collections.unmodifiableMap(new TreeMap<>(disks));
        }
    }
}
