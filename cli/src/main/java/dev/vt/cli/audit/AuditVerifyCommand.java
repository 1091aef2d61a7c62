package dev.vt.cli.audit;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.cli.core.InputFiles;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.output.Text;
import dev.vt.kernel.Json;
import dev.vt.kernel.audit.ExportVerificationException;
import dev.vt.kernel.audit.ExportVerificationException.Reason;
import dev.vt.kernel.audit.ExportVerifier;
import dev.vt.kernel.audit.ExportVerifier.Summary;
import dev.vt.kernel.audit.SigningKey;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt audit verify}: checks an export without contacting a server. */
@Command(name = "verify", description = "Check offline that an audit export is complete and unchanged")
@SuppressWarnings("NullAway.Init")
final class AuditVerifyCommand extends VtCommand {
    /** Far more than the longest record. */
    private static final int MAX_LINE_BYTES = 1 << 20;

    @Parameters(paramLabel = "FILE", description = "The export, or - for standard input")
    private String file;

    @Option(
            names = "--key",
            paramLabel = "KEY",
            required = true,
            description = "The cluster's public key, as printed by 'vt audit key'")
    private String key;

    @Option(
            names = "--previous",
            paramLabel = "FILE",
            description = "An earlier export; also check that its history has not been rewritten")
    private @Nullable String previous;

    @Override
    protected int run(Session session) throws IOException {
        if (!SigningKey.isPublicKey(key.strip())) {
            throw new CliException(
                    CliError.usage("invalid_argument", "--key is not an Ed25519 public key in base64", "vt audit key"));
        }
        Summary summary = verify(session, file, previous == null ? null : verify(session, previous, null));
        long last = summary.end().records();
        if (session.globals().isJson()) {
            session.print(
                    "vt.audit_verification/v1",
                    "item",
                    Map.of(
                            "log", summary.log(),
                            "records", summary.records(),
                            "last_number", last,
                            "audit_hash", summary.end().hash(),
                            "event_id", summary.eventId(),
                            "signed_at", summary.signedAt()));
            return 0;
        }
        String range = summary.records() == 0 ? "none" : (last - summary.records() + 1) + " to " + last;
        PrintStream out = session.out();
        out.println("OK    the export is unchanged" + (previous == null ? "" : " and continues the previous one"));
        out.println("  log       " + Text.safe(summary.log()));
        out.println("  records   " + range + ", up to event " + summary.eventId());
        out.println("  signed    " + Text.safe(summary.signedAt()));
        return 0;
    }

    private Summary verify(Session session, String name, @Nullable Summary earlier) throws IOException {
        ExportVerifier verifier = new ExportVerifier(earlier);
        String place = name;
        try (InputStream in = new BufferedInputStream(InputFiles.open(session, name))) {
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            for (long number = 1; readLine(in, line); number++) {
                place = name + ", line " + number;
                JsonNode json = parse(line, place);
                if (!json.isMissingNode()) {
                    verifier.accept(json);
                }
            }
            place = name;
            return verifier.finish(key.strip());
        } catch (ExportVerificationException e) {
            throw failure(e.reason(), place + ": " + e.getMessage());
        }
    }

    /** Returns false at the end of the input. A line that exceeds the limit is cut, and then fails to parse. */
    private static boolean readLine(InputStream in, ByteArrayOutputStream line) throws IOException {
        line.reset();
        for (int next = in.read(); next >= 0; next = in.read()) {
            line.write(next);
            if (next == '\n' || line.size() == MAX_LINE_BYTES) {
                break;
            }
        }
        return line.size() > 0;
    }

    private static JsonNode parse(ByteArrayOutputStream line, String place) {
        try {
            return Json.parse(line.toByteArray());
        } catch (IllegalArgumentException e) {
            throw failure(Reason.BROKEN, place + ": not a line of JSON in UTF-8");
        }
    }

    private static CliException failure(Reason reason, String message) {
        String fix = switch (reason) {
            case BROKEN, INCOMPLETE -> "do not rely on this file; create a new one with: vt audit export";
            case UNSIGNED -> "older servers do not sign; upgrade them, then run: vt audit export";
            case WRONG_KEY -> "check that the key and the file are from the same cluster: vt audit key";
            case NOT_CONTINUOUS -> "export the same log again, without --after and --until";
            case REWRITTEN -> "retain both files, and ask an operator whether the cluster was restored from a backup";
        };
        return new CliException(
                CliError.of("operation_failed", 9, "audit_" + reason.name().toLowerCase(Locale.ROOT), message, fix));
    }
}
