package dev.vt.cli.preview;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import java.util.List;

/** Registers {@code vt preview}. */
public final class PreviewCli implements ResourceProvider {
    static final ResourceType PREVIEW = ResourceType.inApp(
            "preview",
            Column.of("NAME", "name"),
            Column.of("STATUS", "status"),
            Column.of("URL", "url"),
            Column.time("EXPIRES", "expires_at"));

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(PREVIEW);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.DEPLOY)
                .addParent("preview", "Deploy short-lived copies of an app for pull requests", PreviewCli::addCommands)
                .alias("previews");
    }

    private static void addCommands(CommandSet preview) {
        preview.add("up", PreviewCommands.Up::new)
                .example("Build the working directory and print its URL", "vt preview up pr-42 --wait");
        preview.add("down", PreviewCommands.Down::new);
        preview.add("list", () -> new ListCommand(PREVIEW));
        preview.add("describe", () -> new DescribeCommand(PREVIEW));
        preview.add("enable", PolicyCommands.Enable::new)
                .example(
                        "Give each preview a scrubbed fork of a database",
                        "vt preview enable --database main --scrub scrub.sql");
        preview.add("disable", PolicyCommands.Disable::new);
        preview.add("policy", PolicyCommands.Show::new);
    }
}
