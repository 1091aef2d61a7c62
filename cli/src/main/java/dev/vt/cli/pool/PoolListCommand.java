package dev.vt.cli.pool;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** {@code vt nodes pools list}: lists the storage pools of all nodes. */
@Command(name = "list", description = "List the storage pools of all nodes and their usage")
final class PoolListCommand extends VtCommand {
    @Override
    protected int run(Session session) {
        List<Doc> pools = list(session);
        if (session.globals().isIds()) {
            pools.forEach(pool -> session.out().println(Text.safe(pool.str("node_id") + "/" + pool.str("name"))));
            return 0;
        }
        session.printList("pool", pools, () -> {
            Table table = new Table(
                    "NODE", "POOL", "STATE", "METHOD", "CAPACITY", "ALLOCATED", "USED", "FREE", "USERS", "DETAIL");
            pools.forEach(pool -> table.row(
                    pool.str("node_name"),
                    pool.str("name"),
                    pool.str("state") + flag(pool, "default") + flag(pool, "disabled"),
                    pool.str("method"),
                    gibibytes(pool, "capacity_bytes"),
                    gibibytes(pool, "allocated_bytes"),
                    gibibytes(pool, "used_bytes"),
                    gibibytes(pool, "free_bytes"),
                    users(pool),
                    pool.str("detail")));
            table.print(session);
        });
        return 0;
    }

    static List<Doc> list(Session session) {
        return session.api().get("/v1/pools", "listing pools").list("items");
    }

    private static String flag(Doc pool, String name) {
        return pool.str(name).equals("true") ? "," + name : "";
    }

    private static String users(Doc pool) {
        return Stream.of("vms", "disks", "volumes")
                .filter(kind -> !pool.get("users").get(kind).isNull()
                        && pool.get("users").number(kind) > 0)
                .map(kind -> kind + "=" + pool.get("users").number(kind))
                .collect(Collectors.joining(","));
    }

    /** Formats a size in GiB, rounded to one decimal place. */
    private static String gibibytes(Doc pool, String name) {
        return pool.get(name).isNull()
                ? ""
                : String.format(Locale.ROOT, "%.1fGi", pool.number(name) / (double) (1 << 30));
    }
}
