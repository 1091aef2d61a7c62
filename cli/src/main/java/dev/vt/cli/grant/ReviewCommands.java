package dev.vt.cli.grant;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt orgs reviews}. */
final class ReviewCommands {
    private record Entry(
            String id,
            String holder,
            String status,
            @Nullable String role,
            List<String> scopes,
            String resourcePath,
            @Nullable String lastUsedAt) {}

    private record SignOff(String reviewer, String digest, String createdAt) {}

    private record AccessReport(
            String digest, List<Entry> entries, @Nullable SignOff lastReview) {}

    private ReviewCommands() {}

    @Command(name = "report", description = "Show all members, grants and service principals with their last use")
    static final class Report extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc response =
                    session.api().get(session.target().orgPath() + "/access-report", "reading the access report");
            AccessReport report = response.as(AccessReport.class);
            if (session.globals().isJson()) {
                session.print("vt.access_report/v1", "item", response);
            } else if (session.globals().isIds()) {
                report.entries().forEach(entry -> session.out().println(entry.id()));
            } else {
                print(session, report);
            }
            return 0;
        }

        private static void print(Session session, AccessReport report) {
            Table table = new Table("ID", "HOLDER", "STATUS", "ON", "LAST USED", "ROLE OR SCOPES");
            report.entries()
                    .forEach(entry -> table.row(
                            entry.id(),
                            entry.holder(),
                            entry.status(),
                            entry.resourcePath(),
                            entry.lastUsedAt() == null ? "not recorded" : Text.time(entry.lastUsedAt()),
                            entry.role() == null ? String.join(" ", entry.scopes()) : entry.role()));
            table.print(session.out(), session.width());
            SignOff last = report.lastReview();
            session.out().println();
            session.out()
                    .println("last sign-off: "
                            + (last == null
                                    ? "none"
                                    : Text.time(last.createdAt()) + " by " + Text.safe(last.reviewer())
                                            + (last.digest().equals(report.digest())
                                                    ? "; access is the same as then"
                                                    : "; access has changed since")));
            session.out().println("sign off with: " + session.hint("vt orgs reviews sign " + report.digest()));
        }
    }

    @Command(name = "sign", description = "Record in the audit log that you reviewed an access report")
    @SuppressWarnings("NullAway.Init")
    static final class Sign extends VtCommand {
        @Parameters(paramLabel = "DIGEST", description = "Digest that the report printed")
        private String digest;

        @Option(names = "--note", paramLabel = "TEXT", description = "Note to store with the sign-off")
        private String note = "";

        @Override
        protected int run(Session session) {
            Doc response = session.change(
                    "POST",
                    session.target().orgPath() + "/access-reviews",
                    Map.of("digest", digest, "note", note),
                    "signing off the access report");
            new Receipt(
                            "signed off the access report",
                            session.target().label(),
                            response,
                            session.idempotencyKey(),
                            List.of(new Receipt.Next("list", "vt orgs reviews list")))
                    .print(session);
            return 0;
        }
    }
}
