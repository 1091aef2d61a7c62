package dev.vt.control.billing.statement;

import dev.vt.control.apps.project.Project;
import dev.vt.control.apps.project.Projects;
import dev.vt.control.billing.metering.Metering;
import dev.vt.control.billing.metering.MonthlyUsage;
import dev.vt.control.billing.metering.Months;
import dev.vt.control.billing.price.PriceLists;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Serves the statements of the cluster, of an org and of a project. */
public final class StatementFeature implements Feature {
    private static final Set<String> PARAMETERS = Set.of("month");

    private final ServerContext context;
    private final Metering metering;
    private final PriceLists prices;

    public StatementFeature(ServerContext context, Metering metering, PriceLists prices) {
        this.context = context;
        this.metering = metering;
        this.prices = prices;
    }

    @Override
    public String name() {
        return "statement";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        StatementEvent.CODEC.register(schemas);
    }

    @Override
    public List<Projection> derivedProjections() {
        return List.of(Metering.projection());
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(new MonthCloser(context.state(), context.system(), context.clock(), prices));
    }

    @Override
    public List<Endpoint> endpoints() {
        Access member = Access.org("billing:read");
        return Stream.of(
                        jsonAndCsv(
                                "cluster_statements",
                                "/v1/billing",
                                "all orgs",
                                Access.operator("cluster:read"),
                                call -> metering.usage(month(call), null)),
                        jsonAndCsv("statements", "/v1/orgs/{org_id}", "an org", member, this::ofOrg),
                        jsonAndCsv(
                                "project_statements",
                                "/v1/orgs/{org_id}/projects/{project_id}",
                                "a project",
                                member,
                                this::ofProject))
                .flatMap(List::stream)
                .toList();
    }

    private List<Endpoint> jsonAndCsv(
            String operation, String base, String owner, Access access, Function<Call, MonthlyUsage> usage) {
        Function<Call, Statement> statement = usage.andThen(
                found -> Statement.of(found, prices.of(found.month()).orElse(null)));
        String summary = "Get the statement of " + owner + " for a month";
        return List.of(
                Endpoint.get(
                                operation + ".get",
                                base + "/statement",
                                access,
                                call -> Reply.ok(RecordJson.write(statement.apply(call))))
                        .withParameters(PARAMETERS)
                        .withSignature(new Signature(summary, Signature.Kind.GET, null, Statement.class)),
                Endpoint.get(operation + ".csv", base + "/statement/csv", access, call -> csv(statement.apply(call)))
                        .withParameters(PARAMETERS)
                        .withSignature(
                                new Signature(summary + " as CSV", Signature.Kind.DOWNLOAD, null, Statement.class)));
    }

    private MonthlyUsage ofOrg(Call call) {
        return metering.usage(month(call), call.org().orgId());
    }

    /** A deleted project still has statements. */
    private MonthlyUsage ofProject(Call call) {
        Project project = new Projects(context.state())
                .find(call.org(), call.pathParameter("project_id"))
                .orElseThrow(Refusals::notFound);
        return ofOrg(call).inProject(project.id());
    }

    private YearMonth month(Call call) {
        YearMonth current = Months.of(context.clock().instant());
        String given = call.parameter("month").orElse(current.toString());
        Checks checks = new Checks();
        Months.check(checks, "month", given);
        checks.done();
        YearMonth month = YearMonth.parse(given);
        checks.that(!month.isAfter(current), "month", "must be " + current + " or earlier")
                .done();
        return month;
    }

    private static Reply csv(Statement statement) {
        byte[] content = StatementCsv.of(statement).getBytes(StandardCharsets.UTF_8);
        return new Reply.Download(
                "vt-statement-" + statement.month() + ".csv", () -> new ByteArrayInputStream(content));
    }
}
