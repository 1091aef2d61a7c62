package dev.vt.cli.role;

import dev.vt.cli.core.ShellCommand;
import dev.vt.cli.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/**
 * A placeholder that lists a role, such as {@code vt server} or {@code vt agent}, in help and completion. The launcher
 * normally dispatches to a role before the command tree is built; the role parses its own flags and prints its own help.
 */
@Command
public final class RoleCommand implements ShellCommand {
    private final String role;
    private @Nullable Shell shell;

    @Unmatched
    private List<String> arguments = new ArrayList<>();

    RoleCommand(String role) {
        this.role = role;
    }

    @Override
    public void setShell(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        if (shell == null) {
            throw new IllegalStateException("setShell was not called");
        }
        return shell.roles().run(role, arguments.toArray(String[]::new));
    }
}
