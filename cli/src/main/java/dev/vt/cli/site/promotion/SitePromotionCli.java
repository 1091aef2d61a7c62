package dev.vt.cli.site.promotion;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;

/** Adds the commands for drift checks and promotion to {@code vt sites}. */
public final class SitePromotionCli implements CommandProvider {
    static final String SOURCE = "SITE/ENV";
    static final String SOURCE_DESCRIPTION = "A copy of another environment, such as shop/staging";

    @Override
    public void register(CommandRegistry commands) {
        commands.extend("sites", sites -> {
            sites.add("drift", DriftCommand::new)
                    .example("Compare staging with production", "vt sites drift shop/staging");
            sites.add("promote", PromoteCommand::new)
                    .example("Move the code of staging to production", "vt sites promote shop/staging --backup --wait")
                    .example(
                            "Keep a plugin that was updated in production",
                            "vt sites promote shop/staging --keep plugin/akismet --wait")
                    .example(
                            "Also move an option",
                            "vt sites promote shop/staging --mode settings --option blogname --wait")
                    .example(
                            "Launch a site that was built on staging",
                            "vt sites promote shop/staging --mode replace --wait");
        });
    }
}
