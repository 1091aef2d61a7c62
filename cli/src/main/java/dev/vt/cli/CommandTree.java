package dev.vt.cli;

import dev.vt.cli.cluster.AuthorityCommands;
import dev.vt.cli.cluster.BackupCommands;
import dev.vt.cli.cluster.ClusterCommands;
import dev.vt.cli.cluster.ConfigCommands;
import dev.vt.cli.cluster.KernelCommands;
import dev.vt.cli.cluster.MemberAction;
import dev.vt.cli.cluster.NodeDeleteCommand;
import dev.vt.cli.cluster.NodeImpactCommand;
import dev.vt.cli.cluster.NodeLabelCommand;
import dev.vt.cli.cluster.NodeRotateKeyCommand;
import dev.vt.cli.cluster.PoolListCommand;
import dev.vt.cli.cluster.ServerCommands;
import dev.vt.cli.cluster.TokenCreateCommand;
import dev.vt.cli.cluster.VmCommands;
import dev.vt.cli.cluster.VmDiskCommands;
import dev.vt.cli.core.Shell;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.identity.AuditExportCommand;
import dev.vt.cli.identity.AuditQueryCommand;
import dev.vt.cli.identity.MemberCommands;
import dev.vt.cli.identity.PrincipalCommands;
import dev.vt.cli.identity.QuotaCommands;
import dev.vt.cli.identity.UserCommands;
import dev.vt.cli.image.PushCommand;
import dev.vt.cli.image.RegistryCommands;
import dev.vt.cli.local.ApiCommand;
import dev.vt.cli.local.AuthCommands;
import dev.vt.cli.local.CompletionCommand;
import dev.vt.cli.local.ContextCommands;
import dev.vt.cli.local.DoctorCommand;
import dev.vt.cli.local.ManifestCommands;
import dev.vt.cli.local.SettingsCommands;
import dev.vt.cli.local.VersionCommand;
import dev.vt.cli.network.EgressCommands;
import dev.vt.cli.network.ExplainPathCommand;
import dev.vt.cli.network.IpamCommands;
import dev.vt.cli.network.Ipv4Commands;
import dev.vt.cli.network.NetworkCommands;
import dev.vt.cli.network.NetworkPolicyCreateCommand;
import dev.vt.cli.network.OverlayMatrixCommand;
import dev.vt.cli.platform.NamedCommands;
import dev.vt.cli.platform.RouteCommands;
import dev.vt.cli.platform.SecretsCommands;
import dev.vt.cli.platform.SecretsImportCommand;
import dev.vt.cli.platform.VolumeCommands;
import dev.vt.cli.platform.VolumeJobCommands;
import dev.vt.cli.platform.VolumeMoveCommands;
import dev.vt.cli.resource.DeleteCommand;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.Kind;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.roles.RoleCommand;
import dev.vt.cli.task.RunCommand;
import dev.vt.cli.task.TaskCommands;
import dev.vt.cli.work.CertChanges;
import dev.vt.cli.work.CertCommands;
import dev.vt.cli.work.DeployCommand;
import dev.vt.cli.work.DescribeAnyCommand;
import dev.vt.cli.work.EventsCommand;
import dev.vt.cli.work.ExecCommand;
import dev.vt.cli.work.InstanceCommands;
import dev.vt.cli.work.LaunchCommand;
import dev.vt.cli.work.LogsCommand;
import dev.vt.cli.work.PlanCommand;
import dev.vt.cli.work.PortForwardCommand;
import dev.vt.cli.work.ReleaseCommands;
import dev.vt.cli.work.RestartCommand;
import dev.vt.cli.work.RollbackCommand;
import dev.vt.cli.work.ScaleCommand;
import dev.vt.cli.work.Starters;
import dev.vt.cli.work.StatusCommand;
import dev.vt.cli.work.VmConsoleCommand;
import dev.vt.cli.work.VmLogsCommand;
import dev.vt.cli.work.WaitCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/**
 * All commands. A noun's commands are made only when the noun is the first word: building the whole tree by reflection is most of
 * what a short command would spend.
 */
final class CommandTree {
    private final Shell shell;
    private final String first;
    private final boolean filled;

    /** @param first the first word of the command line; empty builds the whole tree */
    CommandTree(Shell shell, String first) {
        this(shell, first, true);
    }

    private CommandTree(Shell shell, String first, boolean filled) {
        this.shell = shell;
        this.first = first;
        this.filled = filled;
    }

    /** The tree for a command line whose first word is no command: all first words, but not what nouns are followed by. */
    static CommandTree ofFirstWords(Shell shell) {
        return new CommandTree(shell, "", false);
    }

    @Command(
            name = "vt",
            description = "A small cloud of your own: run apps in microVMs on your machines.",
            synopsisSubcommandLabel = "COMMAND",
            footer = {
                "",
                "Begin with: vt auth login, vt launch, vt deploy, vt status. Every command has --help.",
                "Exit codes: 0 done, 2 misuse, 3 sign-in or rights, 4 not found, 5 conflict, 6 try again,",
                "7 defect, 8 wait timeout, 9 ended in failure, 10 differences, 130 interrupted."
            })
    static final class Root {
        @Option(
                names = {"-h", "--help"},
                usageHelp = true,
                description = "Show this help")
        @SuppressWarnings("UnusedVariable")
        private boolean help;
    }

    @Command
    static final class Group {
        @Option(
                names = {"-h", "--help"},
                usageHelp = true,
                description = "Show this help")
        @SuppressWarnings("UnusedVariable")
        private boolean help;
    }

    CommandLine build() {
        CommandLine root = new CommandLine(new Root());
        work(root);
        platform(root);
        identity(root);
        cluster(root);
        network(root);
        config(root);
        local(root);
        RoleCommand.ABOUT.forEach((role, about) -> {
            if (wanted(role)) {
                CommandLine command = about(new CommandLine(new RoleCommand(role, shell)), about);
                if (role.equals("server")) {
                    // The two words of the role that ask a running server; the program sends them here.
                    command.addSubcommand("status", make(new ServerCommands.Status()));
                    command.addSubcommand("leave", make(new ServerCommands.Leave()));
                }
                if (role.equals("image")) {
                    command.addSubcommand("push", make(new PushCommand()));
                }
                String only = role.equals("admin") ? "keys" : role.equals("bench") ? "boot" : "";
                if (!only.isEmpty()) {
                    command.addSubcommand(only, about(new CommandLine(new RoleCommand(role, shell)), about));
                }
                root.addSubcommand(role, command);
            }
        });
        root.setUnmatchedOptionsArePositionalParams(false);
        return root;
    }

    private void work(CommandLine root) {
        leaf(root, LaunchCommand::new, "launch");
        leaf(root, DeployCommand::new, "deploy", "apply");
        leaf(root, PlanCommand::new, "plan", "diff");
        leaf(root, StatusCommand::new, "status");
        leaf(root, RollbackCommand::new, "rollback");
        leaf(root, ScaleCommand::new, "scale");
        leaf(root, RestartCommand::new, "restart");
        leaf(root, DescribeAnyCommand::new, "describe");
        leaf(root, WaitCommand::new, "wait");
        if (wanted("ssh")) {
            root.addSubcommand("ssh", about(make(new ExecCommand(true)), "open a shell in an instance"));
        }
        if (wanted("exec")) {
            CommandLine exec = make(new ExecCommand(false));
            exec.addSubcommand("revoke", make(new ExecCommand.Revoke()));
            root.addSubcommand("exec", exec);
        }
        leaf(root, RunCommand::new, "run");
        leaf(root, PortForwardCommand::new, "port-forward");
        if (wanted("logs")) {
            CommandLine logs = make(new LogsCommand(false));
            logs.addSubcommand("tail", about(make(new LogsCommand(true)), "print lines as they come, until Ctrl-C"));
            logs.addSubcommand("query", about(make(new LogsCommand(false)), "print lines that are there"));
            root.addSubcommand("logs", logs);
        }
        group(root, "events", "What happened, and why something does or does not converge", group -> {
            group.addSubcommand(
                    "tail", about(make(new EventsCommand(true)), "print events as they happen, until Ctrl-C"));
            group.addSubcommand("query", about(make(new EventsCommand(false)), "print events that happened"));
        });
        group(root, "starters", "Manifests that launch can begin with", group -> {
            group.addSubcommand("list", make(new Starters.ListAll()));
            group.addSubcommand("show", make(new Starters.Show()));
        });
    }

    private void platform(CommandLine root) {
        for (Kind kind : List.of(Kind.ORG, Kind.PROJECT, Kind.APP, Kind.ENV)) {
            resource(root, kind, group -> {
                boolean described = kind.equals(Kind.PROJECT) || kind.equals(Kind.APP);
                NamedCommands.Create create = kind.equals(Kind.ENV)
                        ? new NamedCommands.Create.Env()
                        : described ? new NamedCommands.Create.Described(kind) : new NamedCommands.Create(kind);
                NamedCommands.Update update = kind.equals(Kind.ORG)
                        ? new NamedCommands.Update.Org()
                        : kind.equals(Kind.ENV)
                                ? new NamedCommands.Update.Env()
                                : described ? new NamedCommands.Update.Described(kind) : new NamedCommands.Update(kind);
                group.addSubcommand("create", about(make(create), "create " + one(kind)));
                group.addSubcommand("update", about(make(update), "change " + one(kind) + ", for example its name"));
                group.addSubcommand("delete", about(make(new DeleteCommand(kind)), "delete " + one(kind)));
                if (kind.equals(Kind.ENV)) {
                    group.addSubcommand("protect", make(new NamedCommands.Protect(true)));
                    group.addSubcommand("unprotect", make(new NamedCommands.Protect(false)));
                }
            });
        }
        resource(root, Kind.RELEASE, group -> {
            group.addSubcommand("create", make(new ReleaseCommands.Create()));
            group.addSubcommand("diff", make(new ReleaseCommands.Diff()));
            group.addSubcommand("promote", make(new DeployCommand.Promote()));
        });
        group(root, "registries", "Logins at private image registries", group -> {
            group.addSubcommand("login", make(new RegistryCommands.Login()));
            group.addSubcommand("list", make(new RegistryCommands.ListAll()));
            group.addSubcommand("logout", make(new RegistryCommands.Logout()));
            group.addSubcommand("allow", make(new RegistryCommands.Allow()));
        });
        resource(root, Kind.DEPLOY, group -> {});
        resource(root, Kind.PROCESS, group -> {});
        resource(root, Kind.INSTANCE, group -> {
            group.addSubcommand("restart", make(new InstanceCommands.Restart()));
            group.addSubcommand("diagnose", make(new InstanceCommands.Diagnose()));
        });
        group(root, "tasks", Kind.TASK.about(), group -> {
            group.addSubcommand("list", make(new TaskCommands.ListTasks()));
            group.addSubcommand(
                    "describe", about(make(new DescribeCommand(Kind.TASK)), "show a task's result and its events"));
            group.addSubcommand("logs", make(new TaskCommands.Logs()));
            group.addSubcommand("cancel", make(new TaskCommands.Cancel()));
        });
        resource(root, Kind.ENDPOINT, group -> {});
        resource(root, Kind.EXEC_SESSION, group -> {});
        resource(root, Kind.ROUTE, group -> {
            group.addSubcommand("create", make(new RouteCommands.Create()));
            group.addSubcommand("update", make(new RouteCommands.Update()));
            group.addSubcommand("delete", about(make(new DeleteCommand(Kind.ROUTE)), "delete a route"));
        });
        if (wanted("certs")) {
            CommandLine certs = about(
                    make(new CertCommands.ListAll()), "Certificates of HTTP routes: state, expiry and DNS records");
            certs.addSubcommand("list", make(new CertCommands.ListAll()));
            certs.addSubcommand("describe", make(new CertCommands.Describe()));
            certs.addSubcommand("renew", make(new CertChanges.Renew()));
            certs.addSubcommand("upload", make(new CertChanges.Upload()));
            certs.addSubcommand("manage", make(new CertChanges.Manage()));
            certs.addSubcommand("ca", make(new CertCommands.Ca()));
            root.addSubcommand("certs", certs);
        }
        resource(root, Kind.NETWORK_POLICY, group -> {
            group.addSubcommand("create", make(new NetworkPolicyCreateCommand()));
            DeleteCommand close = new DeleteCommand(Kind.NETWORK_POLICY);
            group.addSubcommand("delete", about(make(close), "close what a policy opened; open connections end"));
        });
        group(root, "egress", "Where instances may go outside of the cluster", group -> {
            group.addSubcommand("show", make(new EgressCommands.Show()));
            group.addSubcommand("set", make(new EgressCommands.SetMode()));
        });
        group(root, "ipv4", "The IPv4 address of an environment", group -> {
            group.addSubcommand("status", make(new Ipv4Commands.Status()));
            group.addSubcommand("enable", make(new Ipv4Commands.Enable()));
            group.addSubcommand("disable", make(new Ipv4Commands.Disable()));
        });
        resource(root, Kind.VOLUME, group -> {
            group.addSubcommand("create", make(new VolumeCommands.Create()));
            group.addSubcommand("update", make(new VolumeCommands.Update()));
            group.addSubcommand("resize", make(new VolumeCommands.Resize()));
            group.addSubcommand("delete", make(new VolumeCommands.Delete()));
            group.addSubcommand("undelete", make(new VolumeCommands.Undelete()));
            group.addSubcommand("attach", make(new VolumeCommands.Attach()));
            group.addSubcommand("detach", make(new VolumeCommands.Detach()));
            group.addSubcommand("replace", make(new VolumeCommands.Replace()));
            group.addSubcommand("move", make(new VolumeMoveCommands.Move()));
            group.addSubcommand("adopt", make(new VolumeMoveCommands.Adopt()));
        });
        resource(root, Kind.MOVE, group -> group.addSubcommand("cancel", make(new VolumeMoveCommands.CancelMove())));
        resource(root, Kind.SNAPSHOT, group -> {
            group.addSubcommand("create", make(new VolumeJobCommands.Snapshot()));
            group.addSubcommand("delete", about(make(new DeleteCommand(Kind.SNAPSHOT)), "delete a snapshot"));
        });
        resource(root, Kind.BACKUP, group -> {
            group.addSubcommand("create", make(new VolumeJobCommands.Backup()));
            group.addSubcommand("verify", make(new VolumeJobCommands.Verify()));
        });
        resource(root, Kind.RESTORE, group -> group.addSubcommand("create", make(new VolumeJobCommands.Restore())));
        group(root, "secrets", "Secret variables of an environment; only the workload sees their values", group -> {
            group.addSubcommand("set", make(new SecretsCommands.SetValues()));
            group.addSubcommand("unset", make(new SecretsCommands.Unset()));
            group.addSubcommand("import", make(new SecretsImportCommand()));
            group.addSubcommand("list", make(new SecretsCommands.ListNames()));
            group.addSubcommand("versions", make(new SecretsCommands.Versions()));
            group.addSubcommand("status", make(new SecretsCommands.Status()));
            group.addSubcommand("confirm", make(new SecretsCommands.ConfirmNone()));
            group.addSubcommand("rollback", make(new SecretsCommands.Rollback()));
            group.addSubcommand("rotate", make(new SecretsCommands.Rotate()));
            group.addSubcommand("preview", make(new SecretsCommands.Preview()));
            group.addSubcommand("diff", make(new SecretsCommands.Diff()));
            group.addSubcommand("validate", make(new SecretsCommands.Validate()));
            group.addSubcommand("render", make(new SecretsCommands.Render()));
        });
    }

    /** Who may do what, and how much. */
    private void identity(CommandLine root) {
        resource(root, Kind.MEMBER, group -> {
            group.addSubcommand("add", make(new MemberCommands.Add()));
            group.addSubcommand("update", make(new MemberCommands.Update()));
            group.addSubcommand("remove", make(new MemberCommands.Remove()));
        });
        resource(
                root,
                Kind.SERVICE_PRINCIPAL,
                group -> {
                    group.addSubcommand("create", make(new PrincipalCommands.Create()));
                    group.addSubcommand("update", make(new PrincipalCommands.Update()));
                    group.addSubcommand("delete", make(new DeleteCommand(Kind.SERVICE_PRINCIPAL)));
                    group.addSubcommand("rotate", make(new PrincipalCommands.Rotate()));
                },
                "sp");
        resource(root, Kind.USER, group -> {
            group.addSubcommand("create", make(new UserCommands.Create()));
            group.addSubcommand("update", make(new UserCommands.Update()));
            group.addSubcommand("invite", make(new UserCommands.Invite()));
            group.addSubcommand("enable", make(new UserCommands.Switch(true)));
            group.addSubcommand("disable", make(new UserCommands.Switch(false)));
        });
        group(root, "quotas", "How much the org may have", group -> {
            group.addSubcommand("show", make(new QuotaCommands.Show()));
            group.addSubcommand("set", make(new QuotaCommands.SetLimits()));
        });
        group(root, "usage", "How much the org has", group -> {
            group.addSubcommand("show", make(new QuotaCommands.Usage()));
        });
        group(root, "audit", "Who did what that matters", group -> {
            group.addSubcommand("query", make(new AuditQueryCommand()));
            group.addSubcommand("export", make(new AuditExportCommand()));
        });
    }

    private void cluster(CommandLine root) {
        for (Kind kind : List.of(Kind.NODE, Kind.EDGE)) {
            resource(root, kind, group -> {
                for (String action : List.of("drain", "activate", "disable", "revoke", "fence")) {
                    if (kind.equals(Kind.NODE) || !action.equals("fence")) {
                        MemberAction command = new MemberAction(kind, action);
                        group.addSubcommand(action, about(make(command), command.about()));
                    }
                }
                if (kind.equals(Kind.NODE)) {
                    group.addSubcommand("label", make(new NodeLabelCommand()));
                    group.addSubcommand("rotate-key", make(new NodeRotateKeyCommand()));
                    group.addSubcommand("delete", make(new NodeDeleteCommand()));
                    group.addSubcommand("impact", make(new NodeImpactCommand()));
                }
            });
        }
        resource(root, Kind.VM, group -> {
            group.addSubcommand("create", make(new VmCommands.Create()));
            group.addSubcommand("update", make(new VmCommands.Update()));
            group.addSubcommand("delete", make(new VmCommands.Delete()));
            group.addSubcommand("stop", make(new VmCommands.Stop()));
            for (String action : List.of("start", "reboot", "pause", "resume")) {
                VmCommands.Act command = new VmCommands.Act(action);
                group.addSubcommand(action, about(make(command), command.about()));
            }
            group.addSubcommand("console", make(new VmConsoleCommand()));
            group.addSubcommand("logs", make(new VmLogsCommand()));
            group.addSubcommand("snapshot", make(new VmDiskCommands.Snapshot()));
            group.addSubcommand("snapshots", make(new VmDiskCommands.Snapshots()));
            group.addSubcommand("delete-snapshot", make(new VmDiskCommands.DeleteSnapshot()));
            group.addSubcommand("revert", make(new VmDiskCommands.Revert()));
            group.addSubcommand("clone", make(new VmDiskCommands.Clone()));
            group.addSubcommand("migrate", make(new VmDiskCommands.Migrate()));
        });
        resource(root, Kind.NETWORK, group -> {
            group.addSubcommand("create", make(new NetworkCommands.Create()));
            group.addSubcommand("update", make(new NetworkCommands.Update()));
            group.addSubcommand("join", make(new NetworkCommands.Join()));
            group.addSubcommand("leave", make(new NetworkCommands.Leave()));
            group.addSubcommand("delete", about(make(new DeleteCommand(Kind.NETWORK)), "delete a network without VMs"));
        });
        resource(root, Kind.TEMPLATE, group -> {
            group.addSubcommand("create", make(new VmDiskCommands.CreateTemplate()));
            group.addSubcommand("update", make(new VmCommands.UpdateTemplate()));
            group.addSubcommand(
                    "delete", about(make(new DeleteCommand(Kind.TEMPLATE)), "delete a template; VMs made of it stay"));
        });
        resource(root, Kind.OPERATION, group -> group.addSubcommand("cancel", make(new VmDiskCommands.Cancel())));
        resource(root, Kind.TOKEN, group -> {
            group.addSubcommand("create", make(new TokenCreateCommand()));
            group.addSubcommand("delete", about(make(new DeleteCommand(Kind.TOKEN)), "revoke an enrollment token"));
        });
        resource(root, Kind.HOSTNAME_RESERVATION, group -> {
            DeleteCommand lift = new DeleteCommand(Kind.HOSTNAME_RESERVATION);
            group.addSubcommand("delete", about(make(lift), "let anybody take a reserved hostname"));
        });
        group(root, "cluster", "The cluster as a whole: servers, the log and what is made from it", group -> {
            group.addSubcommand("status", make(new ClusterCommands.Status()));
            group.addSubcommand("servers", make(new ClusterCommands.Servers()));
            for (String action : List.of("promote", "demote", "remove")) {
                ServerCommands.Change command = new ServerCommands.Change(action);
                group.addSubcommand(action, about(make(command), command.about()));
            }
            group.addSubcommand("zone", make(new ServerCommands.Zone()));
            group.addSubcommand("snapshot", make(new ServerCommands.Snapshot()));
            group.addSubcommand("transfer-leadership", make(new ServerCommands.TransferLeadership()));
            CommandLine events = named(new Group(), "events", "Events of the whole cluster, for operators");
            events.addSubcommand(
                    "tail", about(make(new EventsCommand(true, true)), "print events as they happen, until Ctrl-C"));
            events.addSubcommand("query", about(make(new EventsCommand(false, true)), "print events that happened"));
            group.addSubcommand("events", events);
            CommandLine backups = named(new Group(), "backups", "Backups of the control plane, kept by its servers");
            backups.addSubcommand("list", make(new BackupCommands.ListAll()));
            backups.addSubcommand("create", make(new BackupCommands.Create()));
            backups.addSubcommand("verify", make(new BackupCommands.Verify()));
            group.addSubcommand("backups", backups);
            CommandLine authority =
                    named(new Group(), "authority", "Who signs the certificates of the cluster's machines");
            authority.addSubcommand("show", make(new AuthorityCommands.Show()));
            authority.addSubcommand("rotate", make(new AuthorityCommands.Rotate()));
            authority.addSubcommand("advance", make(new AuthorityCommands.Advance()));
            group.addSubcommand("authority", authority);
            group.addSubcommand("views", make(new ClusterCommands.Views()));
            group.addSubcommand("rebuild", make(new ClusterCommands.Rebuild()));
            group.addSubcommand("verify", make(new ClusterCommands.Verify()));
        });
    }

    private void network(CommandLine root) {
        group(root, "overlay", "The network between nodes", group -> {
            group.addSubcommand("matrix", make(new OverlayMatrixCommand()));
        });
        group(root, "ipam", Kind.IPAM.about(), group -> {
            group.addSubcommand(
                    "list", about(make(new ListCommand(Kind.IPAM)), "list the addresses that are taken or cool down"));
            group.addSubcommand(
                    "describe", about(make(new DescribeCommand(Kind.IPAM)), "show who has an address, and since when"));
            group.addSubcommand("leaks", make(new IpamCommands.Leaks()));
            group.addSubcommand("reclaim", make(new IpamCommands.Reclaim()));
        });
        leaf(root, ExplainPathCommand::new, "explain-path");
    }

    private void config(CommandLine root) {
        group(root, "config", "The cluster's configuration and its revisions", group -> {
            group.addSubcommand("get", make(new ConfigCommands.Get()));
            group.addSubcommand("set", make(new ConfigCommands.Set()));
            group.addSubcommand("validate", make(new ConfigCommands.Validate()));
            group.addSubcommand("versions", make(new ConfigCommands.Versions()));
            group.addSubcommand("diff", make(new ConfigCommands.Diff()));
            group.addSubcommand("rollback", make(new ConfigCommands.Rollback()));
            group.addSubcommand("status", make(new ConfigCommands.Status()));
        });
        group(
                root,
                "pools",
                "Where nodes keep volumes",
                group -> group.addSubcommand("list", make(new PoolListCommand())));
        group(root, "kernel", "The kernel bundle that new guests boot", group -> {
            group.addSubcommand("list", make(new KernelCommands.ListBundles()));
            group.addSubcommand("set-default", make(new KernelCommands.SetDefault()));
            group.addSubcommand("rollback", make(new KernelCommands.Rollback()));
        });
    }

    private void local(CommandLine root) {
        leaf(root, VersionCommand::new, "version");
        leaf(root, DoctorCommand::new, "doctor");
        leaf(root, CompletionCommand::new, "completion");
        leaf(root, ApiCommand::new, "api");
        group(root, "auth", "Sign in, and make personal tokens for scripts", group -> {
            group.addSubcommand("login", make(new AuthCommands.Login()));
            group.addSubcommand("logout", make(new AuthCommands.Logout()));
            group.addSubcommand("status", make(new AuthCommands.Status()));
            CommandLine tokens = named(new Group(), "tokens", "Personal tokens, for scripts");
            tokens.addSubcommand("list", make(new AuthCommands.TokenList()));
            tokens.addSubcommand("create", make(new AuthCommands.TokenCreate()));
            tokens.addSubcommand("revoke", make(new AuthCommands.TokenRevoke()));
            group.addSubcommand("tokens", tokens);
        });
        group(root, "manifest", "Check and format vt.toml; needs no server", group -> {
            group.addSubcommand("validate", make(new ManifestCommands.Validate()));
            group.addSubcommand("fmt", make(new ManifestCommands.Format()));
            group.addSubcommand("show", make(new ManifestCommands.Show()));
            group.addSubcommand("schema", make(new ManifestCommands.Schema()));
        });
        group(root, "settings", "Settings of the context in force", group -> {
            group.addSubcommand("list", make(new SettingsCommands.ListAll()));
            group.addSubcommand("get", make(new SettingsCommands.Get()));
            group.addSubcommand("set", make(new SettingsCommands.Put()));
            group.addSubcommand("path", make(new SettingsCommands.Where()));
        });
        group(root, "context", "Named targets: server, org, project, app and env under one name", group -> {
            group.addSubcommand("list", make(new ContextCommands.ListAll()));
            group.addSubcommand("show", make(new ContextCommands.Show()));
            group.addSubcommand("create", make(new ContextCommands.Create()));
            group.addSubcommand("use", make(new ContextCommands.Use()));
            group.addSubcommand("delete", make(new ContextCommands.Delete()));
        });
    }

    /** {@code list} and {@code describe} for any kind, and what {@code more} adds; the singular is accepted. */
    private void resource(
            CommandLine root, Kind kind, java.util.function.Consumer<CommandLine> more, String... abbreviations) {
        // "vt deploy" and "vt edge" are commands of their own.
        boolean taken = kind.equals(Kind.EDGE) || kind.equals(Kind.DEPLOY);
        List<String> aliases = new ArrayList<>(List.of(abbreviations));
        if (!taken) {
            aliases.add(kind.singular());
        }
        if (!wanted(kind.plural()) && aliases.stream().noneMatch(this::wanted)) {
            return;
        }
        String about = kind.about().isEmpty() ? kind.plural() : kind.about();
        CommandLine group = named(new Group(), kind.plural(), about);
        if (filled) {
            fill(group, kind);
            more.accept(group);
        }
        root.addSubcommand(kind.plural(), group, aliases.toArray(String[]::new));
    }

    private void fill(CommandLine group, Kind kind) {
        ListCommand list = List.of(Kind.SNAPSHOT, Kind.BACKUP).contains(kind)
                ? new ListCommand.OfVolume(kind)
                : List.of(Kind.INSTANCE, Kind.DEPLOY, Kind.EXEC_SESSION, Kind.RESTORE, Kind.OPERATION)
                                .contains(kind)
                        ? new ListCommand.ByStatus(kind)
                        : new ListCommand(kind);
        group.addSubcommand(
                "list", about(make(list), "list the " + kind.plural().replace('-', ' ')));
        group.addSubcommand(
                "describe",
                about(
                        make(new DescribeCommand(kind)),
                        "show everything about " + one(kind) + ", and what happened to it"));
    }

    private void group(
            CommandLine root, String name, String description, java.util.function.Consumer<CommandLine> fill) {
        if (wanted(name)) {
            CommandLine group = named(new Group(), name, description);
            if (filled) {
                fill.accept(group);
            }
            root.addSubcommand(name, group);
        }
    }

    private void leaf(CommandLine root, Supplier<VtCommand> command, String name, String... aliases) {
        if (wanted(name) || List.of(aliases).stream().anyMatch(this::wanted)) {
            root.addSubcommand(name, make(command.get()), aliases);
        }
    }

    private boolean wanted(String name) {
        return first.isEmpty() || first.equals(name);
    }

    private CommandLine make(VtCommand command) {
        command.enter(shell);
        return new CommandLine(command);
    }

    private static String one(Kind kind) {
        return ("aeiou".indexOf(kind.singular().charAt(0)) < 0 ? "a " : "an ") + kind.words();
    }

    private static CommandLine about(CommandLine command, String text) {
        command.getCommandSpec().usageMessage().description(text);
        return command;
    }

    private static CommandLine named(Object command, String name, String description) {
        CommandLine line = new CommandLine(command);
        CommandSpec spec = line.getCommandSpec();
        spec.name(name);
        spec.usageMessage().description(description);
        return line;
    }
}
