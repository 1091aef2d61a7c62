package dev.vt.cli.exec;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import java.util.List;

/** Registers the commands that open and manage sessions to instances. */
public final class ExecCli implements ResourceProvider {
    public static final ResourceType EXEC_SESSION = ResourceType.inOrg(
                    "exec-session",
                    Column.of("ID", "id"),
                    Column.of("INSTANCE", "instance_id"),
                    Column.of("STATUS", "status"),
                    new Column("COMMAND", doc -> {
                        boolean ports = !doc.list("ports").isEmpty();
                        return (ports ? "port-forward " : "")
                                + ResourceType.join(doc.list(ports ? "ports" : "command"));
                    }),
                    Column.of("EXIT", "exit_code"),
                    Column.of("ENDED", "end_reason"),
                    Column.time("CREATED", "created_at"))
            .unnamed()
            .ownedBy("project", "app", "env");

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(EXEC_SESSION);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.INSPECT)
                .add("exec", () -> new ExecCommand(false))
                .example("Run a command in a ready instance", "vt exec -- ls -l /app")
                .subcommands(ExecCli::addExecCommands);
        commands.in(HelpGroup.INSPECT)
                .add("ssh", () -> new ExecCommand(true))
                .summary("Open a shell in an instance")
                .example("Open a shell in a worker instance", "vt ssh --env prod --process worker")
                .example("Repair the files of a process that keeps crashing", "vt ssh --rescue --process db");
        commands.in(HelpGroup.INSPECT)
                .add("port-forward", PortForwardCommand::new)
                .example("Reach port 5432 of a ready instance at 127.0.0.1:5432", "vt port-forward --env prod 5432")
                .example(
                        "Forward two ports, one from a different local port",
                        "vt port-forward --env prod --process db 15432:5432 9090")
                .example("Use any free local port; the command prints it", "vt port-forward --env prod 0:8080");
        commands.extend(
                "instances",
                instances -> instances.addParent(
                        "sessions",
                        "Show current and past exec and port-forward sessions",
                        ExecCli::addExecSessionsCommands));
        commands.movedTo("instances sessions", "exec-sessions", "exec-session");
    }

    private static void addExecCommands(CommandSet exec) {
        exec.add("revoke", ExecCommand.Revoke::new);
    }

    private static void addExecSessionsCommands(CommandSet execSessions) {
        execSessions.add("list", () -> new ListCommand.ByStatus(EXEC_SESSION));
        execSessions.add("describe", () -> new DescribeCommand(EXEC_SESSION));
    }
}
