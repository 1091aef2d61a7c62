package dev.vt.cli.cluster;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;

/**
 * Registers {@code vt cluster}, {@code vt config}, {@code vt cluster kernel}, and the client commands of {@code vt server}.
 */
public final class ClusterCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.CLUSTER)
                .addParent(
                        "cluster",
                        "Manage the control plane: servers, event log, backups and CA",
                        ClusterCli::addClusterCommands);
        commands.in(HelpGroup.CLUSTER)
                .addParent(
                        "config", "Manage the cluster configuration and its revisions", ClusterCli::addConfigCommands);
        commands.extend(
                "cluster",
                cluster -> cluster.addParent(
                        "kernel", "Select the kernel bundle that new guests boot", ClusterCli::addKernelCommands));
        commands.movedTo("cluster kernel", "kernel");
        commands.extend("server", server -> {
            server.add("status", ServerCommands.Status::new);
            server.add("leave", ServerCommands.Leave::new);
        });
    }

    private static void addClusterCommands(CommandSet cluster) {
        cluster.add("status", ClusterCommands.Status::new);
        cluster.add("servers", ClusterCommands.Servers::new);
        cluster.add("members", GossipCommands.Members::new);
        cluster.addParent("gossip-keys", "Show and rotate the keys that encrypt gossip", keys -> {
            keys.add("list", GossipCommands.ListKeys::new);
            keys.add("rotate", GossipCommands.Rotate::new)
                    .example("Lock out a revoked node", "vt cluster gossip-keys rotate --wait");
        });
        cluster.add("promote", () -> new ServerCommands.Change("promote"));
        cluster.add("demote", () -> new ServerCommands.Change("demote"));
        cluster.add("remove", () -> new ServerCommands.Change("remove"));
        cluster.add("zone", ServerCommands.Zone::new);
        cluster.add("snapshot", ServerCommands.Snapshot::new);
        cluster.add("transfer-leadership", ServerCommands.TransferLeadership::new)
                .example("Make a specific server the leader", "vt cluster transfer-leadership server-2");
        cluster.addParent("backups", "Manage backups of the control plane", backups -> {
            backups.add("status", BackupCommands.Status::new);
            backups.add("list", BackupCommands.ListAll::new);
            backups.add("create", BackupCommands.Create::new)
                    .example("Back up the control plane", "vt cluster backups create --note 'before the upgrade'");
            backups.add("verify", BackupCommands.Verify::new);
        });
        cluster.addParent("authority", "Show and rotate the CA that signs machine certificates", authority -> {
            authority
                    .add("show", AuthorityCommands.Show::new)
                    .example("Save the CA certificates", "vt cluster authority show --pem > ca.pem");
            authority.add("rotate", AuthorityCommands.Rotate::new);
            authority.add("advance", AuthorityCommands.Advance::new);
        });
        cluster.add("views", ClusterCommands.Views::new);
        cluster.add("rebuild", ClusterCommands.Rebuild::new);
        cluster.add("verify", ClusterCommands.Verify::new);
    }

    private static void addConfigCommands(CommandSet config) {
        config.renamed("get", "show");
        config.add("show", ConfigCommands.Show::new)
                .example("Show what differs from a new cluster", "vt config show --set");
        config.add("set", ConfigCommands.Set::new)
                .example("Change one key", "vt config set detection.suspect_after_seconds=20")
                .example("Set a list", "vt config set 'logs.forwarders=[\"otel=https://otel.example.com/v1/logs\"]'")
                .example("Replace the whole configuration", "vt config set --file config.json --if-revision 7");
        config.add("unset", ConfigCommands.Unset::new)
                .example("Return a key to its default", "vt config unset detection.offline_after_seconds");
        config.add("validate", ConfigCommands.Validate::new);
        config.add("versions", ConfigCommands.Versions::new);
        config.add("diff", ConfigCommands.Diff::new);
        config.add("rollback", ConfigCommands.Rollback::new)
                .example("Undo revision 7", "vt config rollback 6 --if-revision 7")
                .example("Undo the first change", "vt config rollback 0 --if-revision 1");
        config.add("status", ConfigCommands.Status::new);
    }

    private static void addKernelCommands(CommandSet kernel) {
        kernel.add("list", KernelCommands.ListBundles::new);
        kernel.add("set-default", KernelCommands.SetDefault::new);
        kernel.add("rollback", KernelCommands.Rollback::new);
    }
}
