package dev.vt.control.billing.budget;

import dev.vt.control.apps.project.Project;
import dev.vt.control.apps.project.Projects;
import dev.vt.control.billing.metering.Metering;
import dev.vt.control.billing.metering.Months;
import dev.vt.control.billing.price.Money;
import dev.vt.control.billing.price.PriceList;
import dev.vt.control.billing.price.PriceLists;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.Projection;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Serves budgets, and reports those that need attention. */
public final class BudgetFeature implements Feature {
    record Request(
            @Doc("A decimal string, in the currency of the current prices.")
            String amount) implements RequestReader.Rules {
        @Override
        public void check(Checks checks) {
            Money.checkAmount(checks, "/amount", amount);
            checks.that(amount == null || !amount.matches("[0.]+"), "/amount", "must be more than 0");
        }
    }

    record BudgetList(List<BudgetStatus> items) {}

    /** The org or project that has the budget. */
    private record Holder(AggregateKey key, Owner owner) {}

    private static final String ORG = "/v1/orgs/{org_id}";
    private static final Access READ = Access.org("billing:read");
    private static final Access WRITE = Access.org("billing:write");

    private final ServerContext context;
    private final PriceLists prices;
    private final Budgets budgets;

    public BudgetFeature(ServerContext context, Metering metering, PriceLists prices) {
        this.context = context;
        this.prices = prices;
        this.budgets = new Budgets(context, metering, prices);
    }

    @Override
    public String name() {
        return "budget";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        BudgetEvent.CODEC.register(schemas);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new BudgetProjection());
    }

    @Override
    public List<OverviewSource> overview() {
        return List.of(new OverviewSource.Problems("budgets", READ, budgets::problems));
    }

    @Override
    public List<Endpoint> endpoints() {
        List<Endpoint> all = new ArrayList<>();
        all.add(Endpoint.get(
                        "budgets.list",
                        ORG + "/budgets",
                        READ,
                        call -> Reply.ok(RecordJson.write(new BudgetList(budgets.inOrg(call.org())))))
                .withSignature(new Signature(
                        "List the budgets of an org and its projects", Signature.Kind.GET, null, BudgetList.class)));
        all.addAll(setAndUnset("budgets", ORG, "an org", BudgetFeature::org));
        all.addAll(setAndUnset("project_budgets", ORG + "/projects/{project_id}", "a project", this::project));
        return all;
    }

    private List<Endpoint> setAndUnset(String operation, String base, String label, Function<Call, Holder> holder) {
        return List.of(
                Endpoint.put(
                                operation + ".set",
                                base + "/budget",
                                WRITE,
                                call -> mutate(call, draft -> set(call, draft, holder.apply(call))))
                        .audited()
                        .withSignature(new Signature(
                                "Set the monthly budget of " + label,
                                Signature.Kind.UPDATE,
                                Request.class,
                                Budget.class)),
                Endpoint.delete(
                                operation + ".unset",
                                base + "/budget",
                                WRITE,
                                call -> mutate(call, draft -> unset(call, draft, holder.apply(call))))
                        .audited()
                        .withSignature(new Signature(
                                "Remove the budget of " + label, Signature.Kind.DELETE, null, Budget.class)));
    }

    private static Holder org(Call call) {
        String id = call.org().orgId();
        return new Holder(new AggregateKey("org", id), Owner.org(id));
    }

    private Holder project(Call call) {
        Project project = new Projects(context.state()).require(call.org(), call.pathParameter("project_id"));
        return new Holder(project.key(), project.owner());
    }

    private Reply mutate(Call call, Consumer<Draft> attempt) {
        return context.mutations().run(call, attempt, id -> budgets.find(id).map(RecordJson::write));
    }

    private void set(Call call, Draft draft, Holder holder) {
        Request request = RequestReader.read(call.bodyObject(), Request.class);
        PriceList list = prices.of(Months.of(draft.now())).orElseThrow(BudgetFeature::noPrices);
        BudgetEvent wanted =
                new BudgetEvent.AmountSet(Money.normalize(request.amount(), list.decimals()), list.currency());
        Optional<BudgetEvent> current = budgets.find(holder.key().id())
                .map(budget -> new BudgetEvent.AmountSet(budget.amount(), budget.currency()));
        draft.resource(holder.key().id());
        if (!current.equals(Optional.of(wanted))) {
            append(call, draft, holder, wanted);
        }
    }

    private void unset(Call call, Draft draft, Holder holder) {
        if (budgets.find(holder.key().id()).isPresent()) {
            append(call, draft, holder, new BudgetEvent.Unset());
        }
    }

    private static void append(Call call, Draft draft, Holder holder, BudgetEvent event) {
        String id = holder.key().id();
        draft.require(new Precondition.Alive(holder.key()))
                .append(BudgetEvent.CODEC.encode(BudgetEvent.key(id), holder.owner(), event));
        Audit.allowed(draft, call, call.endpoint().operation(), id);
    }

    private static ProblemException noPrices() {
        return new ProblemException(
                Problem.of(ErrorCode.INVALID_STATE, "a budget needs prices, and this month has none")
                        .withHint("an operator sets them, for example: vt billing prices set memory=4 --currency EUR"));
    }
}
