package dev.vt.cli.billing;

import dev.vt.cli.billing.Account.Named;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.http.Http;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vt billing statement}. */
@Command(name = "statement", description = "Show a month's charges of the org, or of one project with --project")
final class StatementCommand extends VtCommand {
    private record Statement(
            String month,
            String periodEnd,
            boolean closed,
            String currency,
            String total,
            String forecast,
            List<Subtotal> subtotals,
            List<Line> lines) {}

    private record Subtotal(Named org, @Nullable Named project, String amount) {}

    private record Line(
            Named org,
            @Nullable Named project,
            Named resource,
            String meter,
            String quantity,
            String unit,
            String unitPrice,
            String amount) {}

    @Option(names = "--month", paramLabel = "YYYY-MM", description = "Calendar month in UTC (default: the current one)")
    private String month = "";

    @Option(names = "--cluster", description = "Show all orgs (operators only)")
    private boolean cluster;

    @Option(names = "--csv", description = "Print the lines as CSV")
    private boolean csv;

    @Override
    protected int run(Session session) {
        if (csv && session.globals().isJson()) {
            throw usage("--csv cannot be combined with --json");
        }
        if (cluster && session.globals().project != null) {
            throw usage("--cluster cannot be combined with --project");
        }
        Account account = cluster ? Account.CLUSTER : Account.of(session);
        String path = ApiClient.path(account.path() + (csv ? "/statement/csv" : "/statement"), "month", month);
        String activity = "reading the statement of " + account.label();
        if (csv) {
            download(session, path, activity);
        } else if (session.globals().isJson()) {
            session.print("vt.statement/v1", "item", session.api().get(path, activity));
        } else {
            print(session, account, session.api().get(path, activity).as(Statement.class));
        }
        return 0;
    }

    private static void download(Session session, String path, String activity) {
        try (Http.Response response = session.api().download(path, session.timeout(), activity)) {
            response.body().transferTo(session.out());
        } catch (IOException e) {
            throw new CliException(CliError.network("the download was interrupted: " + e.getMessage())
                    .during(activity));
        }
    }

    private void print(Session session, Account account, Statement statement) {
        PrintStream out = session.out();
        String state = statement.closed() ? "closed" : "open, up to " + Text.time(statement.periodEnd());
        out.println(Text.safe("Statement of " + account.label() + " for " + statement.month() + " (" + state + ")"));
        if (statement.lines().isEmpty()) {
            out.println("Nothing was reserved.");
            return;
        }
        Table lines = new Table("PROJECT", "RESOURCE", "METER", "QUANTITY", "UNIT", "PRICE", "AMOUNT");
        for (Line line : statement.lines()) {
            lines.row(
                    project(line.org(), line.project()),
                    line.resource().name(),
                    line.meter(),
                    line.quantity(),
                    line.unit(),
                    line.unitPrice(),
                    line.amount());
        }
        lines.print(out, 0);
        out.println();
        if (statement.subtotals().size() > 1) {
            Table subtotals = new Table("PROJECT", "SUBTOTAL");
            statement.subtotals().forEach(each -> subtotals.row(project(each.org(), each.project()), each.amount()));
            subtotals.print(out, 0);
            out.println();
        }
        out.println(Text.safe(total(statement)));
    }

    private static String total(Statement statement) {
        if (statement.currency().isEmpty()) {
            return "This month has no prices, so only quantities are shown.";
        }
        String total = "Total: " + statement.total() + " " + statement.currency();
        return statement.closed()
                ? total
                : total + " (" + statement.forecast() + " at the end of the month if nothing changes)";
    }

    private String project(Named org, @Nullable Named project) {
        return (cluster ? org.name() + "/" : "") + (project == null ? "-" : project.name());
    }
}
