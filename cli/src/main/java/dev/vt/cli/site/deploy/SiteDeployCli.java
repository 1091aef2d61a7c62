package dev.vt.cli.site.deploy;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;

/** Adds the commands for deploys and updates to {@code vt sites}. */
public final class SiteDeployCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.extend("sites", sites -> {
            sites.add("deploy", DeployCommand::new)
                    .example(
                            "Deploy a branch",
                            "vt sites deploy shop/staging --git git@example.com:acme/shop.git --ref main --wait")
                    .example("Deploy another ref of the same repository", "vt sites deploy shop --ref v1.4.0 --wait")
                    .example("Deploy an archive of wp-content", "vt sites deploy shop --archive wp-content.zip --wait");
            sites.add("deploy-key", DeployCommand.Key::new);
            sites.addParent("updates", "List and apply updates of WordPress, plugins and themes", updates -> {
                updates.add("list", UpdateCommand.Available::new);
                updates.add("apply", UpdateCommand::new)
                        .example("Update everything on staging", "vt sites updates apply shop/staging --all --wait")
                        .example("Update one plugin", "vt sites updates apply shop --plugin akismet --wait");
                updates.fallBackTo("list");
            });
            sites.renamed("update", "updates apply");
            sites.add("releases", ReleaseCommands.Releases::new);
            sites.add("rollback", ReleaseCommands.Rollback::new)
                    .example("Return to the last healthy release", "vt sites rollback shop --wait");
            sites.add("health", ReleaseCommands.Health::new);
        });
    }
}
