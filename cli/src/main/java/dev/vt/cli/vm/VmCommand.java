package dev.vt.cli.vm;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import picocli.CommandLine.Parameters;

/** A command whose first argument is a VM. */
@SuppressWarnings("NullAway.Init")
abstract class VmCommand extends VtCommand {
    @Parameters(index = "0", paramLabel = "VM", description = "VM name or ID")
    String id;

    final Doc vm(Session session) {
        return DescribeCommand.find(session, VmCli.VM, id);
    }

    static String path(Doc vm) {
        return "/v1/vms/" + vm.str("id");
    }

    /** @param kind {@code snapshot} or {@code backup} */
    static int confirmAndDelete(Session session, String vmName, String kind, String collection, String itemId) {
        Confirm.byTyping(session, vmName, "delete " + kind + " " + itemId + " of VM " + vmName);
        Doc response =
                session.change("DELETE", collection + "/" + itemId, null, "deleting a " + kind + " of VM " + vmName);
        return Receipt.done(
                session,
                "deleted " + kind + " " + itemId,
                response,
                new Receipt.Next("list", "vt vms " + kind + "s list " + vmName));
    }
}
