package dev.vt.cli.audit;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.AccessLoss;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.JsonWriter;
import dev.vt.kernel.Json;
import dev.vt.kernel.audit.ExportVerificationException;
import dev.vt.kernel.audit.ExportVerifier;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code vt audit export}: prints the audit log as NDJSON with its hash chain. Each record is verified before it is
 * printed, and an export without its final line fails.
 */
@Command(name = "export", description = "Export the audit log as signed JSON lines, oldest first")
final class AuditExportCommand extends VtCommand {
    @Option(
            names = "--cluster",
            description = "Export the log of the whole cluster instead of one org (operators only)")
    private boolean cluster;

    @Option(names = "--after", paramLabel = "EVENT", description = "Only records after this event ID")
    private @Nullable Long after;

    @Option(names = "--until", paramLabel = "EVENT", description = "Only records up to this event ID (default: all)")
    private @Nullable Long until;

    private final ExportVerifier verifier = new ExportVerifier(null);

    private boolean complete;

    @Override
    protected int run(Session session) {
        String path = ApiClient.path(
                cluster ? "/v1/audit/export" : session.target().orgPath() + "/audit/export",
                "after_event_id",
                text(after),
                "until_event_id",
                text(until));
        try {
            session.api().stream(path, "exporting the audit log", line -> {
                switch (line.str("type")) {
                    case "head" -> complete = true;
                    case "end" ->
                        throw incomplete(AccessLoss.of(line.str("reason"))
                                .map(AccessLoss::cause)
                                .orElse(line.str("reason")));
                    default -> {
                        // A record, or a line type added by a newer server.
                    }
                }
                String text = JsonWriter.line(line);
                check(text);
                session.out().println(text);
                return !complete && !session.out().checkError();
            });
        } catch (IOException e) {
            throw new CliException(CliError.network("the export was interrupted: " + e.getMessage()));
        }
        if (!complete) {
            throw incomplete("the server did not send the final line");
        }
        return 0;
    }

    private void check(String line) {
        try {
            verifier.accept(Json.parse(line));
        } catch (ExportVerificationException e) {
            throw new CliException(CliError.of(
                    "operation_failed", 9, "audit_broken", String.valueOf(e.getMessage()), "vt cluster verify"));
        }
    }

    private static CliException incomplete(String reason) {
        return new CliException(CliError.of(
                "operation_failed", 9, "audit_incomplete", "the export is incomplete: " + reason, "vt audit export"));
    }

    private static String text(@Nullable Long value) {
        return value == null ? "" : value.toString();
    }
}
