package dev.vt.cli.release;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import java.util.List;

/** Registers {@code vt releases}. */
public final class ReleaseCli implements ResourceProvider {
    public static final ResourceType RELEASE = ResourceType.inApp(
                    "release",
                    Column.of("ID", "id"),
                    Column.of("NUMBER", "number"),
                    Column.of("IMAGE", "image_ref"),
                    new Column("DIGEST", doc -> shortDigest(doc.str("image_digest"))),
                    Column.time("CREATED", "created_at"))
            .namedBy(doc -> List.of(doc.str("number"), "v" + doc.str("number")));

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(RELEASE);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.DEPLOY)
                .addParent(
                        "releases",
                        "Manage releases: numbered pairs of an image and a manifest",
                        ReleaseCli::addReleasesCommands)
                .alias("release");
    }

    private static void addReleasesCommands(CommandSet releases) {
        releases.add("list", () -> new ListCommand(RELEASE));
        releases.add("describe", () -> new DescribeCommand(RELEASE));
        releases.add("create", ReleaseCommands.Create::new)
                .example("Create a release to deploy later", "vt releases create --image registry.example.com/shop:2");
        releases.add("diff", ReleaseCommands.Diff::new).example("Show what changed in v12", "vt releases diff v11 v12");
    }

    /** Shortens {@code sha256:9c1e6f4d0b7a…} to {@code 9c1e6f4d0b7a}. */
    private static String shortDigest(String digest) {
        String hex = digest.substring(digest.indexOf(':') + 1);
        return hex.length() > 12 ? hex.substring(0, 12) : hex;
    }
}
