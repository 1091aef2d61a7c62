package dev.vt.cli.cluster;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vt cluster authority}: shows and rotates the CA that signs the certificates of servers, nodes and edges. */
final class AuthorityCommands {
    private static final String PATH = "/v1/cluster/authority";
    private static final List<Receipt.Next> NEXT = List.of(
            new Receipt.Next("look", "vt cluster authority show"),
            new Receipt.Next("trust", "vt cluster authority show --pem > ca.pem"));

    private AuthorityCommands() {}

    @Command(name = "show", description = "Show the cluster CA and, during a rotation, the pending members")
    static final class Show extends VtCommand {
        @Option(names = "--pem", description = "Print only the trusted certificates, for use with --ca-file")
        private boolean pem;

        @Override
        protected int run(Session session) {
            Doc authority = session.api().get(PATH, "reading the cluster CA");
            if (pem) {
                session.out().print(authority.str("certificates"));
                return 0;
            }
            if (session.globals().isJson()) {
                session.print("vt.authority/v1", "item", authority);
                return 0;
            }
            session.out().println("step: " + authority.str("step"));
            session.out().println("fingerprint: " + authority.str("fingerprint"));
            if (!authority.get("other_fingerprint").isNull()) {
                session.out().println("also trusted: " + authority.str("other_fingerprint"));
                session.out()
                        .println("next step: " + authority.str("next_step_at") + ", or vt cluster authority advance");
            }
            List<Doc> awaited = authority.list("awaited");
            if (!awaited.isEmpty()) {
                Table table = new Table("AWAITED", "NAME", "ID");
                awaited.forEach(member -> table.row(member.str("kind"), member.str("name"), member.str("id")));
                table.print(session.out(), session.width());
            }
            return 0;
        }
    }

    @Command(
            name = "rotate",
            description = "Start a CA rotation; the new CA issues certificates once all members trust it")
    static final class Rotate extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc response = session.change("POST", PATH + "/rotate", null, "starting a CA rotation");
            new Receipt(
                            "started a CA rotation; the old and the new CA are both trusted",
                            "",
                            response,
                            session.idempotencyKey(),
                            NEXT)
                    .print(session);
            return 0;
        }
    }

    @Command(name = "advance", description = "Advance the CA rotation to its next step now")
    static final class Advance extends VtCommand {
        @Option(names = "--force", description = "Do not wait for pending members; they must enroll again")
        private boolean force;

        @Override
        protected int run(Session session) {
            if (force) {
                String cluster =
                        session.api().get("/v1/cluster", "reading the cluster").str("name");
                Confirm.byTyping(session, cluster, "cut off all pending members");
            }
            Doc response =
                    session.change("POST", PATH + "/advance", Map.of("force", force), "advancing the CA rotation");
            new Receipt(
                            "advanced the CA rotation to step "
                                    + response.get("resource").str("step"),
                            "",
                            response,
                            session.idempotencyKey(),
                            NEXT)
                    .print(session);
            return 0;
        }
    }
}
