package dev.vt.control.deploy.deletion;

import java.util.List;

/** Lists the managed databases of a project, including those that are still being deleted. */
public interface ProjectDatabases {
    /**
     * @param appId the app that runs it, which is deleted with it
     * @param guarded whether only an admin may delete it
     * @param automatic whether vt created it, for a drill or a preview
     */
    record Entry(
            String id,
            String name,
            String appId,
            List<String> attachedEnvIds,
            boolean restorable,
            boolean guarded,
            boolean automatic) {}

    List<Entry> in(String projectId);
}
