package dev.vt.cli.audit;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Text;
import picocli.CommandLine.Command;

/** {@code vt audit key}. */
@Command(name = "key", description = "Print the public key that verifies the cluster's audit exports")
final class AuditKeyCommand extends VtCommand {
    private record Key(String publicKey) {}

    @Override
    protected int run(Session session) {
        Doc key = session.api().get("/v1/audit/key", "reading the audit key");
        if (session.globals().isJson()) {
            session.print("vt.audit_key/v1", "item", key);
        } else {
            session.out().println(Text.safe(key.as(Key.class).publicKey()));
        }
        return 0;
    }
}
