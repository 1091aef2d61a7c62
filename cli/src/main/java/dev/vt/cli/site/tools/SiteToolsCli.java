package dev.vt.cli.site.tools;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;

/** Registers the daily tools of {@code vt sites}. */
public final class SiteToolsCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.extend("sites", SiteToolsCli::addCommands);
    }

    private static void addCommands(CommandSet sites) {
        sites.add("login", AccessCommands.Login::new)
                .example("Open wp-admin without a password", "vt sites login shop --open");
        sites.add("credentials", AccessCommands.Credentials::new);
        sites.add("wp", WpCommand::new)
                .example("List the plugins of staging", "vt sites wp shop/staging -- plugin list");
        sites.add("logs", LogsCommand::new).example("Follow the requests", "vt sites logs shop --log access --follow");
        sites.addParent("cache", "Manage the page cache and the object cache", cache -> {
            cache.add("enable", CacheCommands.Enable::new)
                    .example(
                            "Cache pages in nginx and objects in Redis",
                            "vt sites cache enable shop --page --object --wait");
            cache.add("disable", CacheCommands.Disable::new);
            cache.add("purge", CacheCommands.Purge::new);
        });
        sites.addParent("rules", "Manage redirects, denied paths, headers and cache exclusions", rules -> {
            rules.add("add", RuleCommands.Add::new)
                    .example("Redirect a page", "vt sites rules add shop --redirect /old --to /new --wait")
                    .example("Turn off XML-RPC", "vt sites rules add shop --deny /xmlrpc.php --wait");
            rules.add("list", RuleCommands.ListRules::new);
            rules.add("remove", RuleCommands.Remove::new)
                    .example("Remove one redirect", "vt sites rules remove shop --redirect /old --wait");
        });
        sites.addParent("keys", "Manage the keys for SSH and SFTP", keys -> {
            keys.add("add", KeyCommands.Add::new)
                    .example("Allow your key", "vt sites keys add shop id_ed25519.pub --wait");
            keys.add("list", KeyCommands.ListKeys::new);
            keys.add("remove", KeyCommands.Remove::new);
        });
    }
}
