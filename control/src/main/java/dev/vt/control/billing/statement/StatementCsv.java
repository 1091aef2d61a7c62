package dev.vt.control.billing.statement;

import dev.vt.control.billing.metering.Months;
import dev.vt.control.billing.statement.Statement.Line;
import dev.vt.control.framework.resource.JsonColumns;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes a statement as CSV (RFC 4180), with column names from FOCUS 1.2. */
final class StatementCsv {
    private static final Pattern FORMULA = Pattern.compile("^[=+@\\s-]");
    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",\r\n]");

    private record Column(String name, Function<Line, @Nullable Object> value) {}

    private StatementCsv() {}

    static String of(Statement statement) {
        List<Column> columns = List.of(
                new Column("BillingPeriodStart", _ -> statement.periodStart()),
                new Column("BillingPeriodEnd", _ -> Months.end(YearMonth.parse(statement.month()))),
                new Column("ChargePeriodStart", _ -> statement.periodStart()),
                new Column("ChargePeriodEnd", _ -> statement.periodEnd().truncatedTo(ChronoUnit.SECONDS)),
                new Column("BillingAccountId", line -> line.org().id()),
                new Column("BillingAccountName", line -> line.org().name()),
                new Column(
                        "SubAccountId",
                        line -> line.project() == null ? null : line.project().id()),
                new Column(
                        "SubAccountName",
                        line -> line.project() == null ? null : line.project().name()),
                new Column("ResourceId", line -> line.resource().id()),
                new Column("ResourceName", line -> line.resource().name()),
                new Column("SkuId", line -> JsonColumns.text(line.meter())),
                new Column("PricingQuantity", Line::quantity),
                new Column("PricingUnit", Line::unit),
                new Column("ListUnitPrice", Line::unitPrice),
                new Column("BilledCost", Line::amount),
                new Column("BillingCurrency", _ -> statement.currency()));
        StringBuilder csv = new StringBuilder(row(columns.stream().map(Column::name)));
        for (Line line : statement.lines()) {
            csv.append(row(columns.stream()
                    .map(column -> Objects.toString(column.value().apply(line), ""))));
        }
        return csv.toString();
    }

    private static String row(Stream<String> cells) {
        return cells.map(StatementCsv::cell).collect(Collectors.joining(",", "", "\r\n"));
    }

    /** An apostrophe keeps a spreadsheet from evaluating a name as a formula. */
    private static String cell(String value) {
        String text = FORMULA.matcher(value).find() ? "'" + value : value;
        return NEEDS_QUOTES.matcher(text).find() ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }
}
