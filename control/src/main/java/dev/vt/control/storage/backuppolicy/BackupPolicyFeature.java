package dev.vt.control.storage.backuppolicy;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.PageRequest;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.iam.auth.ResourceDirectory;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Registers backup policies, drills and the overview. */
public final class BackupPolicyFeature implements Feature {
    private final Mutations mutations;
    private final BackupOverview overview;
    private final ResourceDirectory directory;
    private final UnaryOperator<List<BackupStatus>> withDatabases;

    public BackupPolicyFeature(
            Mutations mutations,
            BackupOverview overview,
            ResourceDirectory directory,
            UnaryOperator<List<BackupStatus>> withDatabases) {
        this.mutations = mutations;
        this.overview = overview;
        this.directory = directory;
        this.withDatabases = withDatabases;
    }

    @Override
    public String name() {
        return "backup_policy";
    }

    @Override
    public List<Endpoint> endpoints() {
        List<Endpoint> all = new ArrayList<>();
        all.add(Endpoint.list(
                        "backup_status.list", "/v1/backup-status", Access.anyToken(), Set.of("org_id"), this::list)
                .withSignature(new Signature(
                        "List the backup status of the databases, volumes, VMs and sites that the caller may read",
                        Signature.Kind.LIST,
                        null,
                        BackupStatus.class)));
        overview.adapters()
                .forEach(adapter -> all.addAll(new PolicyHandlers(mutations, overview, adapter).endpoints()));
        return all;
    }

    /** VMs belong to no org, so the filter {@code org_id} does not remove them. */
    private Reply list(Call call) {
        PageRequest page = call.page();
        String after = page.after();
        int direction = page.descending() ? -1 : 1;
        List<String> orgs = call.parameters("org_id");
        List<BackupStatus> all = withDatabases.apply(overview.visibleTo(call.caller(), directory));
        List<BackupStatus> remaining = (page.descending() ? all.reversed() : all)
                .stream()
                        .filter(status -> orgs.isEmpty() || status.orgId() == null || orgs.contains(status.orgId()))
                        .filter(status -> after == null || status.id().compareTo(after) * direction > 0)
                        .toList();
        return Reply.page(
                remaining.stream().limit(page.limit()).map(RecordJson::write).toList(),
                remaining.size() > page.limit()
                        ? page.cursorAfter(remaining.get(page.limit() - 1).id())
                        : null);
    }

    /** The restores of volumes, which include their drills, have a source of their own. */
    @Override
    public List<OverviewSource> overview() {
        return overview.adapters().stream()
                .filter(adapter -> adapter.kind() != BackupKind.VOLUME)
                .map(adapter -> OverviewSource.problems(
                        "restore drills of each " + adapter.kind().noun(),
                        adapter.kind().access("read"),
                        () -> adapter.all().stream()
                                .flatMap(
                                        subject -> subject.failedDrill().map(drill -> problem(subject, drill)).stream())
                                .toList()))
                .toList();
    }

    private static ActiveProblem problem(BackupSubject subject, Drill drill) {
        Subject.Kind kind = subject.kind() == BackupKind.VM ? Subject.Kind.VM : Subject.Kind.SITE_ENV;
        return ActiveProblem.error(
                JsonColumns.text(subject.kind()) + "_drill_failed",
                new Subject(kind, subject.id(), subject.name(), subject.owner()),
                "the last restore drill of " + subject.kind().noun() + " " + subject.name() + " failed",
                ActiveProblem.cause(drill.detail(), drill.reasonCode()),
                subject.kind().command("drill", subject.name()));
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new StoredPolicies.PolicyProjection(), new StoredDrills.DrillProjection());
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        StoredPolicies.Event.CODEC.register(schemas);
        StoredDrills.Event.CODEC.register(schemas);
    }
}
