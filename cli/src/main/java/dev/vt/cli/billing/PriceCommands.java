package dev.vt.cli.billing;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt billing prices}. */
final class PriceCommands {
    private static final String PATH = "/v1/billing/prices";
    private static final List<String> METERS = List.of("cpu", "memory", "volume", "ipv4", "site");

    private record PriceList(String from, String currency, Map<String, String> prices) {}

    private PriceCommands() {}

    @Command(name = "list", description = "List past, current and future monthly prices")
    static final class ListPrices extends VtCommand {
        @Override
        protected int run(Session session) {
            List<Doc> items =
                    session.api().get(PATH, "listing prices").get("items").items();
            session.printList("price_list", items, PriceList.class, lists -> {
                Table table = new Table("FROM", "CURRENCY", "CPU/CORE", "MEMORY/GIB", "VOLUME/GIB", "IPV4", "SITE");
                for (PriceList list : lists) {
                    List<String> cells = new ArrayList<>(List.of(list.from(), list.currency()));
                    METERS.forEach(meter -> cells.add(list.prices().getOrDefault(meter, "")));
                    table.row(cells);
                }
                table.print(session.out(), 0);
            });
            return 0;
        }
    }

    @Command(name = "set", description = "Set monthly prices; other prices are unchanged (operators only)")
    static final class SetPrices extends VtCommand {
        private record Response(PriceList resource) {}

        @Parameters(
                paramLabel = "METER=PRICE",
                arity = "1..*",
                description = "Price per month of cpu (one core), memory or volume (one GiB), ipv4 or site")
        private List<String> prices = List.of();

        @Option(
                names = "--currency",
                paramLabel = "CODE",
                description = "ISO 4217 code, such as EUR; required the first time")
        private @Nullable String currency;

        @Option(
                names = "--from",
                paramLabel = "YYYY-MM",
                description = "First month (default: the current one, which is repriced from its start)")
        private @Nullable String from;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = new LinkedHashMap<>(Map.of("prices", byMeter()));
            Optional.ofNullable(currency).ifPresent(code -> body.put("currency", code.toUpperCase(Locale.ROOT)));
            Optional.ofNullable(from).ifPresent(month -> body.put("from", month));
            Doc response = session.change("POST", PATH, body, "setting prices");
            PriceList list = response.as(Response.class).resource();
            return Receipt.done(
                    session,
                    "set the prices in " + list.currency() + " from " + list.from() + "-01",
                    response,
                    new Receipt.Next("list", "vt billing prices list"));
        }

        private Map<String, String> byMeter() {
            Map<String, String> byMeter = new LinkedHashMap<>();
            for (String price : prices) {
                String[] parts = price.split("=", 2);
                if (parts.length < 2 || !METERS.contains(parts[0])) {
                    throw usage("'" + price + "' is not METER=PRICE; the meters are " + String.join(", ", METERS));
                }
                if (byMeter.put(parts[0], parts[1]) != null) {
                    throw usage("the price of " + parts[0] + " is given twice");
                }
            }
            return byMeter;
        }
    }
}
