package dev.vt.control.storage.backuppolicy;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A test restore, which proves that a backup can be restored and is then discarded. */
@Ref("BackupDrill")
public record Drill(
        String id,
        @Doc("The volume, VM or site environment.") String subjectId,
        String backupId,

        @Doc("The restore, VM operation or site job that does the work.")
        String workId,

        RunStatus status,
        Instant startedAt,
        @Nullable Instant endedAt,
        @Doc("Why it failed.") @Nullable String reasonCode,
        @Nullable String detail) {}
