package dev.vt.control.billing.price;

import dev.vt.control.billing.metering.Meter;
import dev.vt.control.billing.metering.Months;
import dev.vt.control.billing.metering.Quantity;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Projection;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Serves the price lists, and prices a planned change. */
public final class PriceFeature implements Feature {
    record PriceHistory(
            @Doc("The latest first month comes first.") List<PriceList> items) {}

    @Doc("Both fields are absent if the current month has no prices.")
    record CostEstimate(
            @Nullable String currency,

            @Doc("For a whole month; negative for a saving.") @Nullable
            String amount) {}

    private static final String PATH = "/v1/billing/prices";
    private static final Map<String, Meter> ESTIMATED = Map.of(
            "cpu_millis", Meter.CPU,
            "memory_bytes", Meter.MEMORY,
            "volume_bytes", Meter.VOLUME,
            "ipv4_addresses", Meter.IPV4);

    private final ServerContext context;
    private final PriceLists lists;

    public PriceFeature(ServerContext context, PriceLists lists) {
        this.context = context;
        this.lists = lists;
    }

    @Override
    public String name() {
        return "price_list";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        PriceEvent.CODEC.register(schemas);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new PriceProjection());
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.get(
                                "prices.list",
                                PATH,
                                Access.anyToken(),
                                _ -> Reply.ok(RecordJson.write(new PriceHistory(lists.all()))))
                        .withSignature(
                                new Signature("List the price lists", Signature.Kind.GET, null, PriceHistory.class)),
                Endpoint.post("prices.set", PATH, Access.operator("cluster:admin"), this::set)
                        .audited()
                        .withSignature(new Signature(
                                "Set prices from a month on",
                                Signature.Kind.UPDATE,
                                PriceChange.class,
                                PriceList.class)),
                Endpoint.get("prices.estimate", "/v1/billing/estimate", Access.anyToken(), this::estimate)
                        .withParameters(ESTIMATED.keySet())
                        .withSignature(new Signature(
                                "Get the monthly cost of a change of reservations",
                                Signature.Kind.GET,
                                null,
                                CostEstimate.class)));
    }

    private Reply set(Call call) {
        PriceChange change = RequestReader.read(call.bodyObject(), PriceChange.class);
        return context.mutations()
                .run(
                        call,
                        draft -> set(call, draft, change),
                        month -> lists.of(YearMonth.parse(month)).map(RecordJson::write));
    }

    private void set(Call call, Draft draft, PriceChange change) {
        draft.expect(PriceEvent.KEY, lists.version());
        YearMonth month = change.firstMonth(Months.of(draft.now()));
        PriceList base = lists.of(month).orElse(null);
        PriceList wanted = change.applyTo(base, month);
        draft.resource(wanted.from());
        if (!wanted.equals(base)) {
            draft.append(PriceEvent.CODEC.encode(PriceEvent.KEY, Owner.NONE, new PriceEvent.ListSet(wanted)));
            Audit.allowed(draft, call, "prices.set", wanted.from());
        }
    }

    private Reply estimate(Call call) {
        Map<Meter, Quantity> change = new EnumMap<>(Meter.class);
        ESTIMATED.forEach((parameter, meter) -> change.put(
                meter, Quantity.wholeMonth(meter, call.number(parameter, 0, Long.MIN_VALUE, Long.MAX_VALUE))));
        return Reply.ok(RecordJson.write(lists.of(Months.of(context.clock().instant()))
                .map(list -> estimate(list, change))
                .orElse(new CostEstimate(null, null))));
    }

    private static CostEstimate estimate(PriceList list, Map<Meter, Quantity> change) {
        BigDecimal amount = change.entrySet().stream()
                .map(each -> list.cost(each.getKey(), each.getValue()))
                .reduce(list.zero(), BigDecimal::add);
        return new CostEstimate(list.currency(), amount.toPlainString());
    }
}
