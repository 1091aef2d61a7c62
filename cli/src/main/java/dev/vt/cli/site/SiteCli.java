package dev.vt.cli.site;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import java.util.List;

/** Registers {@code vt sites}. */
public final class SiteCli implements ResourceProvider {
    public static final ResourceType SITE =
            ResourceType.inOrg("site", Column.of("ID", "id"), Column.of("NAME", "name"), Column.of("STATE", "state"));

    static final ResourceType SITE_ENV = ResourceType.inOrg(
                    "site-env",
                    Column.of("ID", "id"),
                    Column.of("SITE", "site_name"),
                    Column.of("NAME", "name"),
                    Column.of("KIND", "kind"),
                    Column.of("STATE", "state"),
                    Column.of("URL", "url"),
                    Column.time("EXPIRES", "expires_at"))
            .sortedBy("site_name");

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(SITE);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.SITES)
                .addParent("sites", "Manage WordPress sites", SiteCli::addCommands)
                .alias("site");
    }

    private static void addCommands(CommandSet sites) {
        sites.add("create", SiteCommands.Create::new)
                .example("Install WordPress", "vt sites create shop --domain shop.example.com --wait");
        sites.add("list", SiteCommands.ListSites::new);
        sites.add("describe", SiteCommands.Describe::new);
        sites.renamed("get", "describe");
        sites.add("configure", ConfigureCommand::new)
                .example("Raise PHP limits", "vt sites configure shop --php-memory 512 --php-upload 128 --wait")
                .example("Try another PHP version", "vt sites configure shop/staging --php-version 8.4 --wait")
                .example("Let staging send mail", "vt sites configure shop/staging --mail on --wait");
        sites.add("move", MoveCommand::new)
                .example("Move a shop while it takes orders", "vt sites move shop --to web2 --wait");
        sites.add("reset", SiteCommands.Reset::new);
        sites.add("delete", SiteCommands.Delete::new);
        sites.addParent("envs", "Manage staging environments and clones", SiteCli::addEnvCommands);
        sites.addParent("uptime", "Show whether sites are up, and their outages", UptimeCommands::register);
        sites.addParent("settings", "Manage the settings that all sites of an org share", settings -> {
            settings.add("show", SettingsCommands.Show::new);
            settings.renamed("get", "show");
            settings.add("set", SettingsCommands.Change::new)
                    .example(
                            "Give every environment a preview URL",
                            "vt sites settings set --preview-domain preview.example.com")
                    .example(
                            "Send mail through a relay",
                            "vt sites settings set --smtp-host mail.example.com --smtp-username shop --smtp-password-file password.txt");
        });
    }

    private static void addEnvCommands(CommandSet envs) {
        envs.add("list", SiteEnvCommands.ListEnvs::new);
        envs.add("create", SiteEnvCommands.Create::new)
                .example("Copy production to staging", "vt sites envs create shop/staging --wait")
                .example(
                        "Create a clone that is deleted after two days",
                        "vt sites envs create shop/redesign --expires 2d --wait");
        envs.add("refresh", SiteEnvCommands.Refresh::new);
        envs.add("extend", SiteEnvCommands.Extend::new);
        envs.add("delete", SiteEnvCommands.Delete::new);
    }
}
