package dev.vt.cli.doctor;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code vt cluster confirm-time}. */
@Command(name = "confirm-time", description = "Confirm that the servers' clocks are right after a jump")
final class ConfirmTimeCommand extends VtCommand {
    @Override
    protected int run(Session session) {
        Confirm.byTyping(session, "confirm", "accept the servers' time and delete what has expired by then");
        Doc response = session.change("POST", "/v1/cluster/clock/confirm", null, "confirming the time");
        new Receipt(
                        "confirmed the time",
                        "",
                        response,
                        session.idempotencyKey(),
                        List.of(new Receipt.Next("next", "vt cluster doctor")))
                .print(session);
        return 0;
    }
}
