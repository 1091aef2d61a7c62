package dev.vt.cli.network;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code vt cluster ipam leaks} and {@code reclaim}: find and release leaked overlay addresses. */
final class IpamCommands {
    private record Leak(String address, String kind, String ownerId, String nodeId, String since) {}

    private IpamCommands() {}

    @Command(
            name = "leaks",
            description =
                    "List addresses whose owner was deleted (leak) or that a node uses without an allocation (stray)")
    static final class Leaks extends VtCommand {
        @Override
        protected int run(Session session) {
            List<Doc> items = session.api()
                    .get("/v1/ipam/leaks", "listing leaked addresses")
                    .list("items");
            session.printList("address_leak", items, Leak.class, leaks -> {
                Table table = new Table("ADDRESS", "KIND", "OWNER", "NODE", "SINCE");
                leaks.forEach(leak ->
                        table.row(leak.address(), leak.kind(), leak.ownerId(), leak.nodeId(), Text.time(leak.since())));
                table.print(session);
            });
            return 0;
        }
    }

    @Command(name = "reclaim", description = "Release a leaked address; it can be reused after a cooldown")
    @SuppressWarnings("NullAway.Init")
    static final class Reclaim extends VtCommand {
        @Parameters(paramLabel = "ADDRESS", description = "Address from vt cluster ipam leaks")
        private String address;

        @Override
        protected int run(Session session) {
            Doc response =
                    session.change("POST", "/v1/ipam/" + address + "/reclaim", null, "reclaiming address " + address);
            new Receipt(
                            "released address " + address + "; it can be reused after a cooldown",
                            "",
                            response,
                            session.idempotencyKey(),
                            List.of(new Receipt.Next("describe", "vt cluster ipam describe " + address)))
                    .print(session);
            return 0;
        }
    }
}
