package dev.vt.cli.vm;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.log.LogOptions;
import dev.vt.cli.resource.DescribeCommand;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code vt vms logs}: prints or follows the output of a VM. */
@Command(name = "logs", description = "Show or follow the logs of a VM")
@SuppressWarnings("NullAway.Init")
final class VmLogsCommand extends VtCommand {
    @Parameters(paramLabel = "VM", description = "VM name or ID")
    private String id;

    @Mixin
    private LogOptions options;

    @Override
    protected int run(Session session) {
        String vm = DescribeCommand.find(session, VmCli.VM, id).str("id");
        return options.run(session, "/v1/vms/" + vm + "/logs", List.of(), false);
    }
}
