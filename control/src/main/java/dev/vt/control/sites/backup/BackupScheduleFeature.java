package dev.vt.control.sites.backup;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.storage.backuppolicy.BackupKind;
import dev.vt.control.storage.backuppolicy.BackupPlanner;
import dev.vt.control.storage.backuppolicy.BackupPolicy;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Serves the backup schedule of an environment. */
public final class BackupScheduleFeature extends ResourceFeature<StoredSchedule, StoredSchedule.Event> {
    record SiteBackupSchedule(
            @JsonUnwrapped BackupSchedule schedule,

            @Doc("The retention that applies, from the schedule, the org or the cluster.")
            long effectiveRetentionDays,

            @Nullable Instant nextBackupAt,

            @Doc("Whether backups go to the leader's data directory, because the cluster has no backup store.")
            boolean storedOnServer) {}

    private static final String PATH = SiteEnvs.PATH + "/backup-schedule";

    private final ServerContext context;
    private final SiteEnvs envs;
    private final SiteBackups backups;

    public BackupScheduleFeature(ServerContext context, SiteEnvs envs, SiteBackups backups) {
        super(context, StoredSchedule.TYPE, StoredSchedule.Event.CODEC, new StoredSchedule.Projection());
        this.context = context;
        this.envs = envs;
        this.backups = backups;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.get(
                                "site_backup_schedules.get",
                                PATH,
                                Access.org("sites:read"),
                                call -> Reply.ok(json(envs.require(call))))
                        .withSignature(new Signature(
                                "Get the backup schedule of an environment",
                                Signature.Kind.GET,
                                null,
                                SiteBackupSchedule.class)),
                Endpoint.patch("site_backup_schedules.update", PATH, Access.org("sites:write"), this::change)
                        .withSignature(new Signature(
                                "Change the backup schedule of an environment",
                                Signature.Kind.MERGE_PATCH,
                                BackupSchedule.class,
                                SiteBackupSchedule.class))
                        .audited());
    }

    private Reply change(Call call) {
        UnaryOperator<BackupSchedule> patch = RequestReader.readPatch(call.bodyObject(), BackupSchedule.class);
        return context.mutations()
                .run(
                        call,
                        draft -> {
                            SiteEnv env = envs.require(call);
                            BackupSchedule current = backups.schedules.of(env);
                            BackupSchedule wanted = patch.apply(current);
                            draft.resource(env.id());
                            if (!wanted.equals(current)) {
                                backups.schedules.set(draft, env, wanted);
                                draft.change(new Change(
                                        "update", "site_env", env.id(), env.label(), "backup schedule changed", false));
                                Audit.allowed(draft, call, call.endpoint().operation(), env.id());
                            }
                        },
                        id -> Optional.of(json(envs.get(id))));
    }

    private ObjectNode json(SiteEnv env) {
        BackupSchedule schedule = backups.schedules.of(env);
        BackupPolicy policy = backups.schedules.policy(env);
        return RecordJson.write(new SiteBackupSchedule(
                schedule,
                Objects.requireNonNull(policy.keepDays()),
                policy.hasSchedule()
                        ? BackupPlanner.nextAfter(
                                BackupKind.SITE,
                                env.id(),
                                policy,
                                context.clock().instant())
                        : null,
                Repositories.isLocal(backups.repositories.storeForNewBackups())));
    }
}
