package dev.vt.cli.cluster;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code vt cluster kernel}: selects the kernel bundle that new guests boot. It edits the configuration keys
 * {@code kernel.bundle} and {@code kernel.fallback}, and reads the bundle states that nodes report.
 */
@SuppressWarnings("NullAway.Init")
final class KernelCommands {
    private KernelCommands() {}

    private static Doc config(Session session) {
        return session.api().get(ConfigCommands.CONFIG, "reading the configuration");
    }

    private static List<Doc> nodes(Session session) {
        return session.api().list("/v1/nodes", "listing nodes");
    }

    @Command(
            name = "list",
            description = "List each node's kernel bundles, with boot counts of the default for the last 10 minutes")
    static final class ListBundles extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc kernel = config(session).at("document.kernel");
            List<Doc> items = nodes(session).stream()
                    .flatMap(node -> node.at("observed.kernel.bundles").members().keySet().stream()
                            .sorted()
                            .map(name -> item(node, name, kernel)))
                    .toList();
            if (session.globals().isIds()) {
                items.stream()
                        .map(item -> Text.safe(item.str("name")))
                        .distinct()
                        .forEach(session.out()::println);
                return 0;
            }
            session.printList("kernel_bundle", items, () -> {
                session.err().println("default " + kernel.str("bundle") + ", fallback " + kernel.str("fallback"));
                Table table = new Table("NODE", "BUNDLE", "STATE", "IN_USE", "BOOTS", "FAILED");
                items.forEach(item -> table.row(
                        item.str("node"),
                        item.str("name"),
                        item.str("state"),
                        item.flag("in_use") ? "yes" : "no",
                        item.str("boots"),
                        item.str("failed_boots")));
                table.print(session.out(), session.width());
            });
            return 0;
        }

        private static Doc item(Doc node, String name, Doc kernel) {
            Doc reported = node.at("observed.kernel");
            Doc counted = name.equals(reported.str("wanted")) ? reported : Doc.NULL;
            Map<String, @Nullable Object> out = new LinkedHashMap<>();
            out.put("node", node.str("name"));
            out.put("name", name);
            out.put("state", state(node, name));
            out.put("default", name.equals(kernel.str("bundle")));
            out.put("in_use", name.equals(reported.str("in_use")));
            out.put("boots", counted.get("boots").value());
            out.put("failed_boots", counted.get("failed_boots").value());
            return new Doc(out);
        }
    }

    private static String state(Doc node, String bundle) {
        return node.at("observed.kernel.bundles").get(bundle).text().orElse("missing");
    }

    @Command(
            name = "set-default",
            description = "Set the default kernel bundle; it is rolled back automatically if too many boots fail")
    static final class SetDefault extends VtCommand {
        @Parameters(
                paramLabel = "BUNDLE",
                description = "Bundle name, or 'own' for the bundle that each node's agent was started with")
        private String name;

        @Option(
                names = "--force",
                description = "Proceed even if some nodes cannot boot the bundle; those nodes use their own")
        private boolean force;

        @Override
        protected int run(Session session) {
            List<String> lacking = force || name.equals("own")
                    ? List.of()
                    : nodes(session).stream()
                            .filter(node ->
                                    node.flag("connected") && !state(node, name).equals("ready"))
                            .map(node -> node.str("name") + ": " + state(node, name))
                            .toList();
            if (!lacking.isEmpty()) {
                throw new CliException(
                        CliError.usage(
                                "invalid_argument",
                                "not all nodes can boot " + name + "; " + Text.safe(String.join(", ", lacking)),
                                "on those nodes, put the bundle next to --kernel-bundle and its signing key in kernel-keys under --data-dir; or add --force"));
            }
            Doc now = config(session);
            String last = now.str("document.kernel.bundle");
            return set(session, now, name, last.equals(name) ? now.str("document.kernel.fallback") : last);
        }
    }

    @Command(name = "rollback", description = "Restore the previous default kernel bundle")
    static final class Rollback extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc now = config(session);
            String fallback = now.str("document.kernel.fallback");
            return set(session, now, fallback, fallback);
        }
    }

    private static int set(Session session, Doc now, String bundle, String fallback) {
        Map<String, Object> document = ConfigCommands.changed(
                now.get("document"), List.of("kernel.bundle=" + bundle, "kernel.fallback=" + fallback));
        Doc response = session.api()
                .mutateIf(
                        now.number("resource_version"),
                        "PUT",
                        ConfigCommands.CONFIG,
                        Map.of("document", document),
                        session.idempotencyKey(),
                        "changing the default kernel bundle");
        new Receipt(
                        "the default kernel bundle is " + bundle + "; running guests are not affected",
                        "",
                        response,
                        session.idempotencyKey(),
                        List.of(new Receipt.Next("list", "vt cluster kernel list")))
                .print(session);
        return 0;
    }
}
