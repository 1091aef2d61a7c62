package dev.vt.cli.backup;

import dev.vt.cli.command.CommandSet;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.ShellCommand;
import dev.vt.cli.core.Target;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * A kind of resource that has backups.
 *
 * @param command its top-level command, such as {@code volumes}
 * @param backupPrefix how the IDs of its backups start
 * @param pathOf returns the API path of the resource with a name or ID
 * @param pathOfOwner returns the API path of the resource that has the backup with an ID
 */
public record Subjects(
        String command,
        String backupPrefix,
        BiFunction<Session, String, String> pathOf,
        BiFunction<Session, String, String> pathOfOwner) {
    public boolean isBackupId(String text) {
        return Target.isId(text) && text.startsWith(backupPrefix);
    }

    /** Adds {@code drill} and {@code policy}. */
    public void addCommands(CommandSet backups, String exampleName, Supplier<ShellCommand> policy) {
        backups.add("drill", () -> new DrillCommand(this))
                .example("Test the newest backup", commandLine("drill", exampleName) + " --wait");
        backups.add("policy", policy)
                .example("Show the policy", commandLine("policy", exampleName))
                .example(
                        "Back up every hour, and retain 48 backups",
                        commandLine("policy", exampleName) + " --every 1h --keep 48");
    }

    String commandLine(String verb, String name) {
        return String.join(" ", "vt", command, "backups", verb, name);
    }
}
