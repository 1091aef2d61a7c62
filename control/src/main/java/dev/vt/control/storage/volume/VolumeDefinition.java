package dev.vt.control.storage.volume;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.ShortName;
import dev.vt.control.framework.json.Schema.Text;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a volume.
 *
 * @param name unique in the org
 * @param sizeBytes a multiple of 1 MiB, at least 1 GiB
 * @param filesystem {@code ext4}
 * @param fsUuid the UUID of its file system
 * @param pool its pool on the home node
 * @param homeNodeId the node that stores it; changes only by adoption
 * @param restoreId the restore that fills it; null if it starts blank
 * @param managedBy {@code manifest} or {@code api}
 * @param manifestName its name in the environment's manifest; null if it has none
 */
public record VolumeDefinition(
        @Text(min = 1, max = 128) String name,
        @Range(min = MIN_BYTES, max = MAX_BYTES) long sizeBytes,
        @OneOf(FILESYSTEM) String filesystem,

        @Text(pattern = "^[0-9a-f]{8}-([0-9a-f]{4}-){3}[0-9a-f]{12}$")
        String fsUuid,

        @Text(min = 1, max = 64) String pool,
        boolean backupEnabled,
        String homeNodeId,
        @JsonInclude(NON_EMPTY) @Nullable String restoreId,
        @OneOf({MANIFEST, API}) String managedBy,
        @JsonInclude(NON_EMPTY) @ShortName @Nullable String manifestName) {
    public static final String MANIFEST = "manifest";
    public static final String API = "api";
    public static final String FILESYSTEM = "ext4";
    public static final long MIN_BYTES = 1L << 30;
    public static final long MAX_BYTES = 64L << 40;
    public static final long STEP_BYTES = 1L << 20;
}
