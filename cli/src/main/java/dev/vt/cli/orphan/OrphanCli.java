package dev.vt.cli.orphan;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;

/** Registers {@code vt cluster orphans} and {@code vt cluster recovery}. */
public final class OrphanCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.extend(
                "cluster",
                cluster -> cluster.addParent(
                        "orphans", "Adopt or delete what a restored control plane does not know", orphans -> {
                            orphans.add("list", OrphanCommands.ListAll::new);
                            orphans.add("adopt", OrphanCommands.Adopt::new)
                                    .example(
                                            "Manage a VM again that was created after the backup",
                                            "vt cluster orphans adopt db-2");
                            orphans.add("delete", OrphanCommands.Delete::new);
                        }));
        commands.movedTo("cluster orphans", "orphans");
        commands.extend(
                "cluster",
                cluster ->
                        cluster.addParent("recovery", "Follow the reports of the nodes after a restore", recovery -> {
                            recovery.add("status", RecoveryCommands.Status::new);
                            recovery.add("skip", RecoveryCommands.Skip::new)
                                    .example("Continue without a node that is lost", "vt cluster recovery skip node-3");
                        }));
    }
}
