package dev.vt.cli.postgres;

import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;
import dev.vt.cli.resource.ResourceProvider;
import dev.vt.cli.resource.ResourceType;
import dev.vt.cli.resource.ResourceType.Column;
import java.util.List;

/** Registers {@code vt postgres}. */
public final class PostgresCli implements ResourceProvider {
    static final ResourceType DATABASE = ResourceType.inOrg(
                    "database",
                    new Column("ID", item -> item.as(Database.class).idIfDeleted(), true),
                    Column.of("NAME", "name"),
                    Column.of("STATUS", "status"),
                    Column.of("VERSION", "version"),
                    Column.optional("REGION", "region"),
                    Column.of("STANDBY", "standby.status"),
                    Column.size("MEMORY", "memory_bytes"),
                    Column.size("DISK", "disk_bytes"),
                    new Column("FREE", item -> item.as(Database.class).free()),
                    new Column(
                            "RESTORABLE",
                            item -> item.as(Database.class).backup().window()))
            .ownedBy("project");

    @Override
    public List<ResourceType> resourceTypes() {
        return List.of(DATABASE);
    }

    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.STORAGE)
                .addParent("postgres", "Manage PostgreSQL databases with continuous backup", PostgresCli::addCommands);
    }

    private static void addCommands(CommandSet postgres) {
        postgres.add("list", ListDatabasesCommand::new);
        postgres.add("describe", DescribeDatabaseCommand::new);
        postgres.add("activity", ActivityCommand::new);
        postgres.add("create", DatabaseCommands.Create::new)
                .example("Create a database", "vt postgres create main --wait");
        postgres.add("resize", DatabaseCommands.Resize::new)
                .example("Grow its disk", "vt postgres resize main --disk 40Gi --wait");
        postgres.add("configure", ConfigureCommand::new)
                .example("Change a setting", "vt postgres configure main work_mem=16MB --wait");
        postgres.add("upgrade", DatabaseCommands.Upgrade::new)
                .example("Install the latest minor version", "vt postgres upgrade main --wait");
        postgres.addParent("standby", "Add or remove the standby of a database", standby -> {
            standby.add("add", StandbyCommands.Add::new)
                    .example("Survive the loss of a node", "vt postgres standby add main --wait");
            standby.add("remove", StandbyCommands.Remove::new);
        });
        postgres.add("switchover", StandbyCommands.Switchover::new)
                .example("Move the primary before maintenance", "vt postgres switchover main --wait");
        postgres.add("delete", DatabaseCommands.Delete::new);
        postgres.add("attach", ClientCommands.Attach::new)
                .example("Give an environment DATABASE_URL", "vt postgres attach main --app shop --env prod");
        postgres.add("rotate", ClientCommands.Rotate::new)
                .example("Replace the password in DATABASE_URL", "vt postgres rotate main --app shop --env prod");
        postgres.add("detach", ClientCommands.Detach::new);
        postgres.add("connect", ClientCommands.Connect::new)
                .example("Run a query", "vt postgres connect main -- -c 'SELECT now()'");
        postgres.add("port-forward", ClientCommands.Forward::new)
                .example("Connect local tools", "vt postgres port-forward main");
        postgres.add("restore", DataCommands.Restore::new)
                .example(
                        "Restore the state of ten minutes ago",
                        "vt postgres restore main --to 10m --as main-restored --wait");
        postgres.add("fork", DataCommands.Fork::new)
                .example("Copy without personal data", "vt postgres fork main --as staging --scrub scrub.sql --wait");
        postgres.add("backup", BackupDatabaseCommand::new);
        postgres.add("drill", DataCommands.Drill::new);
        postgres.add("import", DataCommands.Import::new)
                .example("Copy a database from elsewhere", "vt postgres import main --wait")
                .example("Load a dump", "vt postgres import main --file latest.dump --wait");
        postgres.add("dump", DumpCommand::new).example("Save a dump", "vt postgres dump main main.dump");
    }
}
