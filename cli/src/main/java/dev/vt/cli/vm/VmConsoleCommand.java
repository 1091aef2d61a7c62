package dev.vt.cli.vm;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.exec.ExecOptions;
import dev.vt.cli.json.Doc;
import dev.vt.cli.resource.DescribeCommand;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code vt vms console}: opens a shell or the serial console of a VM, or runs a command in it. */
@Command(
        name = "console",
        description = "Open a shell or run a command in a VM; for a --firmware VM, open its serial console")
@SuppressWarnings("NullAway.Init")
final class VmConsoleCommand extends VtCommand {
    @Parameters(index = "0", paramLabel = "VM", description = "VM name or ID")
    private String id;

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "-- CMD",
            description = "Command to run instead of a shell")
    private List<String> command = List.of();

    @Mixin
    private ExecOptions options;

    @Override
    protected int run(Session session) throws Exception {
        return ExecOptions.withExecExitCodes(() -> {
            Doc vm = DescribeCommand.find(session, VmCli.VM, id);
            if (!command.isEmpty() && !vm.get("image").get("firmware").isNull()) {
                throw new CliException(CliError.usage(
                        "invalid_argument",
                        "VM " + vm.str("name") + " boots its own operating system, so vt cannot run commands in it",
                        "omit the command to open its serial console"));
            }
            return options.run(
                    session, "/v1/vms/" + vm.str("id") + "/console", "VM " + vm.str("name"), command, Duration.ZERO);
        });
    }
}
