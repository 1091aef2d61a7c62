package dev.vt.control.storage.backuppolicy;

import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.resource.Draft;
import java.util.List;

/** Connects one kind of subject to the backup policy. Implementations are thread-safe. */
public interface BackupAdapter {
    BackupKind kind();

    /** Returns the subjects of all orgs, except deleted ones. */
    List<BackupSubject> all();

    /** @throws ProblemException if the subject in the path of the request is unknown or deleted */
    BackupSubject require(Call call);

    /**
     * Adds a change of the subject's settings to the draft.
     *
     * @throws ProblemException if this kind of subject cannot have these settings
     */
    void configure(Draft draft, Call call, BackupSubject subject, PolicySettings wanted);

    /**
     * Adds a drill to the draft, or refuses the draft.
     *
     * @return the id of the drill
     * @throws ProblemException {@code not_found} unless the backup belongs to the subject
     */
    String startDrill(Draft draft, BackupSubject subject, String backupId);
}
