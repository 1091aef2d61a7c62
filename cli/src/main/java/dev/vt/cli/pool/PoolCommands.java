package dev.vt.cli.pool;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.node.NodeCli;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.rollout.EnvWait;
import dev.vt.cli.rollout.StatusWait;
import dev.vt.cli.rollout.WaitOptions;
import dev.vt.cli.rollout.Waiter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that create, change and delete storage pools. */
final class PoolCommands {
    private static final String PATH = "/v1/pools";
    private static final Receipt.Next LIST = new Receipt.Next("list", "vt nodes pools list");

    private PoolCommands() {}

    /** @param node null if only one node has a pool of this name */
    private static Doc find(Session session, String nameOrId, @Nullable String node) {
        List<Doc> found = PoolListCommand.list(session).stream()
                .filter(pool -> nameOrId.equals(pool.str("name")) || nameOrId.equals(pool.str("id")))
                .filter(pool -> node == null || node.equals(pool.str("node_name")) || node.equals(pool.str("node_id")))
                .toList();
        if (found.size() > 1) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    "several nodes have a pool named " + nameOrId,
                    "add --node with one of: "
                            + found.stream().map(pool -> pool.str("node_name")).collect(Collectors.joining(", "))));
        }
        return Target.only("pool", nameOrId, found);
    }

    private static String label(Doc pool) {
        return "pool " + pool.str("name") + " on node " + pool.str("node_name");
    }

    private static Receipt receipt(Session session, String sentence, Doc response) {
        return Receipt.inCluster(session, sentence, response, LIST);
    }

    @Command(
            name = "create",
            description =
                    "Create a pool in an empty directory of a node; with --wait, report whether the node accepts it")
    @SuppressWarnings("NullAway.Init")
    static final class Create extends VtCommand {
        @Parameters(paramLabel = "NAME", description = "Pool name, unique on the node")
        private String name;

        @Option(names = "--node", paramLabel = "NODE", required = true, description = "Node name or ID")
        private String node;

        @Option(
                names = "--path",
                paramLabel = "PATH",
                required = true,
                description = "Absolute path of the directory on the node")
        private String path;

        @Option(names = "--allow-root-filesystem", description = "Accept a directory on the node's root file system")
        private boolean allowRootFilesystem;

        @Option(names = "--default", description = "Make it the node's default pool for new disks and volumes")
        private boolean isDefault;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = new TreeMap<>(Map.of(
                    "node_id",
                    NodeCli.id(session, node),
                    "name",
                    name,
                    "path",
                    path,
                    "allow_root_filesystem",
                    allowRootFilesystem,
                    "default",
                    isDefault));
            Doc response = session.change("POST", PATH, body, "creating pool " + name);
            String label = "pool " + name + " on node " + node;
            Receipt receipt = receipt(
                    session, "created " + label + "; it is pending until the node has checked the directory", response);
            if (!wait.isRequested()) {
                receipt.print(session);
                return 0;
            }
            Waiter.Result result =
                    Waiter.poll(session, wait, () -> observe(session, response.str("receipt.ids.pool"), label));
            return EnvWait.print(
                    session,
                    switch (result.outcome()) {
                        case SUCCEEDED -> receipt.withSentence(label + " is ready");
                        case FAILED, ROLLED_BACK, SUPERSEDED ->
                            receipt.withSentence(
                                            label + " is degraded; it recovers automatically once the cause is fixed")
                                    .withNext(List.of(
                                            LIST,
                                            new Receipt.Next(
                                                    "undo", "vt nodes pools delete " + name + " --node " + node)));
                        case TIMEOUT, INTERRUPTED -> receipt;
                    },
                    result);
        }

        private static Waiter.Observation observe(Session session, String id, String label) {
            Doc pool = session.api().get(PATH + "/" + id, "reading " + label);
            String state = pool.str("state");
            Outcome outcome =
                    state.equals("pending") ? null : state.equals("degraded") ? Outcome.FAILED : Outcome.SUCCEEDED;
            return new Waiter.Observation(
                    outcome,
                    outcome == Outcome.SUCCEEDED ? List.of() : StatusWait.reasons(pool, state),
                    Map.of(label, label + " " + state),
                    Map.of("id", id, "status", state));
        }
    }

    @Command(name = "update", description = "Make a pool its node's default, or disable or enable it")
    @SuppressWarnings("NullAway.Init")
    static final class Update extends VtCommand {
        @Parameters(paramLabel = "POOL", description = "Pool name or ID")
        private String name;

        @Option(
                names = "--node",
                paramLabel = "NODE",
                description = "Node name or ID; required if several nodes have this pool")
        private @Nullable String node;

        @Option(names = "--default", description = "Put new disks and volumes that name no pool in this one")
        private boolean isDefault;

        @Option(names = "--no-default", description = "Put them in the pool with the most unallocated space instead")
        private boolean noDefault;

        @Option(names = "--disable", description = "Refuse new disks and volumes; existing ones are not affected")
        private boolean disable;

        @Option(names = "--enable", description = "Accept new disks and volumes")
        private boolean enable;

        @Override
        protected int run(Session session) {
            if ((isDefault && noDefault) || (disable && enable)) {
                throw usage(
                        disable && enable
                                ? "--disable and --enable cannot be combined"
                                : "--default and --no-default cannot be combined");
            }
            Map<String, Object> body = new TreeMap<>();
            if (isDefault || noDefault) {
                body.put("default", isDefault);
            }
            if (disable || enable) {
                body.put("disabled", disable);
            }
            if (body.isEmpty()) {
                throw usage("nothing to change: specify --default, --no-default, --disable or --enable");
            }
            Doc pool = find(session, name, node);
            Doc response = session.change("PATCH", PATH + "/" + pool.str("id"), body, "changing " + label(pool));
            receipt(session, "updated " + label(pool), response).print(session);
            return 0;
        }
    }

    @Command(name = "delete", description = "Delete an empty pool; its directory stays on the node")
    @SuppressWarnings("NullAway.Init")
    static final class Delete extends VtCommand {
        @Parameters(paramLabel = "POOL", description = "Pool name or ID")
        private String name;

        @Option(
                names = "--node",
                paramLabel = "NODE",
                description = "Node name or ID; required if several nodes have this pool")
        private @Nullable String node;

        @Override
        protected int run(Session session) {
            Doc pool = find(session, name, node);
            Doc response = session.change("DELETE", PATH + "/" + pool.str("id"), null, "deleting " + label(pool));
            receipt(session, "deleted " + label(pool), response).print(session);
            return 0;
        }
    }
}
