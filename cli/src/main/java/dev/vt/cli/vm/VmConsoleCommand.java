package dev.vt.cli.vm;

import dev.vt.cli.auth.Browser;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.exec.ExecOptions;
import dev.vt.cli.json.Doc;
import dev.vt.cli.resource.DescribeCommand;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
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

    @Option(names = "--graphical", description = "Open the screen of a --firmware VM in the browser")
    private boolean graphical;

    @Mixin
    private ExecOptions options;

    @Override
    protected int run(Session session) throws Exception {
        if (graphical) {
            return openInBrowser(session);
        }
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

    /** The page signs the user in and requests the session, so the URL holds no credential. */
    private int openInBrowser(Session session) {
        if (!command.isEmpty() || options.areGiven()) {
            throw usage("--graphical cannot be combined with a command, --tty, --no-tty, --var or --reason");
        }
        Doc vm = DescribeCommand.find(session, VmCli.VM, id);
        if (vm.get("image").get("firmware").isNull()) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    "VM " + vm.str("name") + " does not boot by firmware, so it has no screen",
                    "vt vms console " + vm.str("name")));
        }
        String url = session.api().server() + "/terminal/vm/" + vm.str("id") + "/display";
        if (session.globals().isJson()) {
            session.print("vt.vm_display/v1", "item", Map.of("url", url));
            return 0;
        }
        session.out().println(url);
        Browser.find(session).ifPresent(browser -> browser.open(url));
        return 0;
    }
}
