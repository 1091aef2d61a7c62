package dev.vt.cli.site.deploy;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.site.updaterun.RunCommands;
import dev.vt.cli.site.updaterun.UpdateScheduleCommand;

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
                updates.add("list", UpdateCommand.Available::new)
                        .example("Show the versions and updates of all sites", "vt sites updates list")
                        .example("Find the sites that have a plugin", "vt sites updates list --plugin woocommerce");
                updates.add("apply", UpdateCommand::new)
                        .example("Update everything on staging", "vt sites updates apply shop/staging --all --wait")
                        .example("Update one plugin", "vt sites updates apply shop --plugin akismet --wait")
                        .example(
                                "Update all sites but one",
                                "vt sites updates apply --all-sites --exclude shop --all --wait");
                updates.addParent("runs", "Show and cancel the updates of several sites", RunCommands::register);
                updates.add("schedule", UpdateScheduleCommand::new)
                        .example(
                                "Update plugins and themes every night",
                                "vt sites updates schedule --every 1d --hour 3 --include plugins,themes");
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
