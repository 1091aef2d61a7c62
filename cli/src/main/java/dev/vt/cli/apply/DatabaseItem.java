package dev.vt.cli.apply;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A managed database as the server reports it. */
public record DatabaseItem(
        String id,
        String projectId,
        String name,
        String status,
        String host,
        String image,
        @Nullable Origin restoredFrom,
        String instanceId,
        long memoryBytes,
        long diskBytes,
        @Nullable Progress standby,
        boolean allowCreateDatabase,
        Map<String, String> settings,
        String settingsError,
        List<Attachment> attachments,
        @Nullable Progress lastImport) {
    public record Progress(String status) {}

    public record Attachment(String envId, String variable) {}

    public record Origin(boolean drill, boolean temporary) {}

    /** Whether a drill or a preview owns it. */
    public boolean isTemporary() {
        return restoredFrom != null && (restoredFrom.drill() || restoredFrom.temporary());
    }

    /** Returns what the host names of its primary and its standby share. */
    public String domain() {
        return host.substring(host.indexOf('.'));
    }

    public boolean hasStandby() {
        return standby != null && !standby.status().equals("removing");
    }

    /** Returns the secret under which an environment has it attached. */
    public Optional<String> variable(String envId) {
        return attachments.stream()
                .filter(each -> each.envId().equals(envId))
                .map(Attachment::variable)
                .findFirst();
    }

    /** Whether an apply may have stopped between creating and filling it. */
    boolean mayBeUnfilled() {
        return attachments.isEmpty()
                && (lastImport == null || !lastImport.status().equals("succeeded"));
    }
}
