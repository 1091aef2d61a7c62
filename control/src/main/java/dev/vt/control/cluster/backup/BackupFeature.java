package dev.vt.control.cluster.backup;

import dev.vt.control.cluster.blob.StoredImages;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.audit.ReadAudits;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.Verification;
import dev.vt.eventlog.postgres.PostgresAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntSupplier;

/** Registers the control plane backups that are requested through the API. */
public final class BackupFeature implements Feature {
    private final BackupHandlers handlers;
    private final BackupReconciler reconciler;
    private final List<OverviewSource> overview;

    /**
     * @param log this server's database
     * @param replay replays the log in a database into views, and compares them
     * @param keep the number of files that a server retains
     */
    public BackupFeature(
            Mutations mutations,
            SystemMutations system,
            StateReader state,
            ReadAudits reads,
            Path dataDir,
            PostgresAddress log,
            StoredImages images,
            KeyWrapper keys,
            Function<PostgresAddress, Verification> replay,
            IntSupplier keep,
            String self,
            Clock clock) {
        ClusterBackups backups = new ClusterBackups(state);
        BackupDirectory files = new BackupDirectory(dataDir, log, images, keys, replay);
        this.handlers = new BackupHandlers(mutations, state, backups, files, reads, self);
        this.reconciler = new BackupReconciler(backups, files, system, keep, self, clock);
        this.overview = new ClusterBackupOverview(backups).sources();
    }

    @Override
    public List<OverviewSource> overview() {
        return overview;
    }

    @Override
    public String name() {
        return "backup";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new ClusterBackupProjection());
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        schemas.resource(BackupFeature.class, "backup.events.json");
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(reconciler);
    }
}
