package dev.vt.cli.pool;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;

/** Registers {@code vt nodes pools}. */
public final class PoolCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.extend(
                "nodes", nodes -> nodes.addParent("pools", "Manage the storage pools of nodes", PoolCli::addCommands));
        commands.movedTo("nodes pools", "pools", "pool");
    }

    private static void addCommands(CommandSet pools) {
        pools.add("list", PoolListCommand::new);
        pools.add("create", PoolCommands.Create::new)
                .example(
                        "Use a mounted file system as a pool",
                        "vt nodes pools create fast --node node-1 --path /mnt/nvme");
        pools.add("update", PoolCommands.Update::new)
                .example("Keep new data out of a pool", "vt nodes pools update fast --node node-1 --disable");
        pools.add("delete", PoolCommands.Delete::new);
    }
}
