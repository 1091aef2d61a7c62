package dev.vt.cli.route;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Table;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code vt vms routes}: lists the routes to a VM, which may belong to several environments. */
@Command(name = "routes", description = "List the routes to a VM; add one with vt routes create --vm")
@SuppressWarnings("NullAway.Init")
final class VmRoutesCommand extends VtCommand {
    @Parameters(paramLabel = "VM", description = "VM name or ID")
    private String vm;

    @Override
    protected int run(Session session) {
        String vmId = Target.lookUp(session.api(), "vm", vm, "/v1/vms").str("id");
        List<Doc> routes = session.api().list("/v1/vms/" + vmId + "/routes", "listing the routes of VM " + vm);
        session.printList("route", routes, () -> {
            Table table = new Table("ID", "KIND", "HOSTNAME", "PORT", "VM PORT", "ENV");
            routes.forEach(route -> table.row(
                    route.str("id"),
                    route.str("kind"),
                    route.str("hostname") + route.str("path_prefix"),
                    route.str("listen_port"),
                    route.str("target.port"),
                    route.str("env_id")));
            table.print(session.out(), session.width());
        });
        return 0;
    }
}
