package dev.vt.control.storage.backuppolicy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.iam.audit.Audit;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The HTTP endpoints for the policy and the drills of one kind of subject. */
final class PolicyHandlers {
    record StartDrill(
            @Doc("The default is the newest backup.") @Schema.Id @Nullable
            String backupId) {}

    private final Mutations mutations;
    private final BackupOverview overview;
    private final BackupAdapter adapter;
    private final BackupKind kind;

    PolicyHandlers(Mutations mutations, BackupOverview overview, BackupAdapter adapter) {
        this.mutations = mutations;
        this.overview = overview;
        this.adapter = adapter;
        this.kind = adapter.kind();
    }

    List<Endpoint> endpoints() {
        String prefix = JsonColumns.text(kind) + "_backup_";
        String policy = kind.path() + "/backup-policy";
        String drills = kind.path() + "/backup-drills";
        String subject = " of a " + kind.noun();
        return List.of(
                Endpoint.get(prefix + "policies.get", policy, kind.access("read"), call -> Reply.ok(status(call)))
                        .withSignature(new Signature(
                                "Get the backup policy and status" + subject,
                                Signature.Kind.GET,
                                null,
                                BackupStatus.class)),
                Endpoint.patch(prefix + "policies.update", policy, kind.access("write"), this::update)
                        .withSignature(new Signature(
                                "Change the backup policy" + subject + "; null selects the default",
                                Signature.Kind.MERGE_PATCH,
                                PolicySettings.class,
                                BackupStatus.class))
                        .audited(),
                Endpoint.post(prefix + "drills.create", drills, kind.access("write"), this::startDrill)
                        .withSignature(new Signature(
                                "Start a restore drill" + subject, Signature.Kind.START, StartDrill.class, Drill.class))
                        .audited(),
                Endpoint.get(prefix + "drills.get", drills + "/{drill}", kind.access("read"), this::getDrill)
                        .withSignature(new Signature(
                                "Get a recent restore drill" + subject, Signature.Kind.GET, null, Drill.class)));
    }

    private ObjectNode status(Call call) {
        return RecordJson.write(overview.status(adapter.require(call)));
    }

    private Reply update(Call call) {
        UnaryOperator<PolicySettings> patch = RequestReader.readPatch(call.bodyObject(), PolicySettings.class);
        return mutations.run(
                call,
                draft -> {
                    BackupSubject subject = adapter.require(call);
                    PolicySettings wanted = patch.apply(subject.settings());
                    draft.resource(subject.id());
                    if (!wanted.equals(subject.settings())) {
                        check(wanted);
                        adapter.configure(draft, call, subject, wanted);
                        draft.change(Change.update("backup_policy", subject.id(), subject.name(), "updated"));
                        Audit.allowed(draft, call, call.endpoint().operation(), subject.id());
                    }
                },
                id -> Optional.of(status(call)));
    }

    private void check(PolicySettings wanted) {
        int every = Objects.requireNonNullElse(wanted.everySeconds(), 0);
        new Checks()
                .that(kind == BackupKind.SITE || wanted.scope() == null, "/scope", "applies only to sites")
                .that(
                        wanted.hourUtc() == null
                                || every == 0
                                || every % PolicySettings.DAY == 0
                                || PolicySettings.DAY % every == 0,
                        "/hour_utc",
                        "requires an interval that divides a day, or is a number of days")
                .done();
    }

    private Reply startDrill(Call call) {
        StartDrill body = RequestReader.read(call.bodyObject(), StartDrill.class);
        return mutations.run(
                call,
                draft -> {
                    BackupSubject subject = adapter.require(call);
                    if (subject.isDrilling()) {
                        throw refusal(ErrorCode.INVALID_STATE, subject, "already has a running drill", "policy");
                    }
                    String backupId = Optional.ofNullable(body.backupId())
                            .or(() -> subject.newestRestorable().map(Attempt::backupId))
                            .orElseThrow(() -> refusal(
                                    ErrorCode.BACKUP_NOT_USABLE, subject, "has no successful backup", "create"));
                    String id = adapter.startDrill(draft, subject, backupId);
                    draft.id("backup_drill", id).resource(id).started("backup_drill", id);
                    Audit.allowed(draft, call, call.endpoint().operation(), subject.id());
                },
                id -> drill(call, id));
    }

    private ProblemException refusal(ErrorCode code, BackupSubject subject, String predicate, String verb) {
        return new ProblemException(Problem.of(code, kind.noun() + " " + subject.name() + " " + predicate)
                .withHint(kind.command(verb, subject.name())));
    }

    private Reply getDrill(Call call) {
        return Reply.ok(drill(call, call.pathParameter("drill")).orElseThrow(Refusals::notFound));
    }

    private Optional<ObjectNode> drill(Call call, String id) {
        return adapter.require(call).drills().stream()
                .filter(drill -> drill.id().equals(id))
                .findFirst()
                .map(RecordJson::write);
    }
}
