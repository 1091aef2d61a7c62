package dev.vt.cli.resource;

import dev.vt.cli.core.OwnAccess;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.event.EventLine;
import dev.vt.cli.event.EventPages;
import dev.vt.cli.json.Doc;
import dev.vt.cli.json.JsonWriter;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import dev.vt.manifest.Hostnames;
import java.io.PrintStream;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The generic {@code describe} command. It prints a resource's fields, conditions and recent events. */
@Command(name = "describe", description = "Show the details of a resource")
@SuppressWarnings("NullAway.Init")
public final class DescribeCommand extends VtCommand {
    private final ResourceType type;

    @Parameters(paramLabel = "ID", description = "Name or ID")
    private String id;

    @Option(
            names = "--events",
            paramLabel = "N",
            description = "Number of recent events to show (default: 10)",
            defaultValue = "10")
    private int events;

    public DescribeCommand(ResourceType type) {
        this.type = type;
    }

    @Override
    public Optional<String> summary() {
        return Optional.of("Show the details of " + type.withArticle());
    }

    @Override
    protected int run(Session session) {
        return describe(session, type, id, events);
    }

    public static int describe(Session session, ResourceType type, String nameOrId, int events) {
        return describe(session, type, find(session, type, nameOrId), events);
    }

    public static int describe(Session session, ResourceType type, Doc item, int events) {
        if (session.globals().isJson()) {
            session.print("vt." + type.schemaName() + "/v1", "item", item);
            return 0;
        }
        if (session.globals().isIds()) {
            session.out().println(item.str("id"));
            return 0;
        }
        PrintStream out = session.out();
        out.println(Text.safe(type.words() + " " + (item.str("name").isEmpty() ? item.str("id") : item.str("name"))));
        Map<String, @Nullable Object> members = new TreeMap<>(item.members());
        members.remove("conditions");
        members.replaceAll(
                (name, value) -> value instanceof String text && !name.equals("id") ? labelled(session, text) : value);
        print(out, 2, members);
        conditions(session, item.list("conditions"));
        if (events > 0 && EventPages.isAggregate(item.str("id")) && !type.listOnly()) {
            List<Doc> timeline = OwnAccess.ifVisible(() -> timeline(session, type, item.str("id"), events))
                    .orElse(List.of());
            if (!timeline.isEmpty()) {
                out.println("  timeline");
                timeline.forEach(event -> out.println("    " + EventLine.of(event)));
            }
        }
        return 0;
    }

    private static String labelled(Session session, String text) {
        String name = session.labels().of(text);
        return name.equals(text) || !Target.isId(text) ? name : text + " (" + name + ")";
    }

    /** Finds a resource by ID, or by name within the target. It must belong to what the target flags name. */
    public static Doc find(Session session, ResourceType type, String nameOrId) {
        Doc item = findSource(session, type, nameOrId);
        session.target().requireOwner(type.words() + " " + nameOrId, ResourceType.owner(item), type.parents());
        return item;
    }

    /** Checks an ID against the target flags, for a command that does not otherwise read the resource. */
    public static void requireInTarget(Session session, ResourceType type, String id) {
        if (session.target().unusedFlags().stream().anyMatch(type.parents()::contains)) {
            OwnAccess.ifVisible(() -> findSource(session, type, id))
                    .ifPresent(item -> session.target()
                            .requireOwner(type.words() + " " + id, ResourceType.owner(item), type.parents()));
        }
    }

    /** Like {@link #find}, for a command whose target flags name a destination. */
    public static Doc findSource(Session session, ResourceType type, String nameOrId) {
        if (Target.isId(nameOrId) && !type.listOnly()) {
            return session.api()
                    .get(
                            type.itemBase().apply(session.target()) + "/" + nameOrId,
                            "reading " + type.words() + " " + nameOrId);
        }
        String collection = type.collection().apply(session.target());
        var names = type.names();
        if (names == null) {
            return Target.lookUp(session.api(), type.singular(), nameOrId, collection);
        }
        Set<String> spellings = spellings(nameOrId);
        return Target.only(
                type.singular(),
                nameOrId,
                session.api().list(collection, "finding " + type.words() + " " + nameOrId).stream()
                        .filter(item -> item.str("id").equals(nameOrId)
                                || names.apply(item).stream().anyMatch(spellings::contains))
                        .toList());
    }

    /**
     * Returns the given name and, if it is a hostname with an optional port, its normalized form as the server stores
     * it.
     */
    private static Set<String> spellings(String given) {
        Set<String> out = new HashSet<>(Set.of(given));
        int colon = given.lastIndexOf(':');
        String host = colon < 0 ? given : given.substring(0, colon);
        String port = colon < 0 ? "" : given.substring(colon);
        Hostnames.normalizeOrWildcard(host).ifPresent(name -> out.add(name + port));
        return out;
    }

    private static void conditions(Session session, List<Doc> conditions) {
        if (conditions.isEmpty()) {
            return;
        }
        session.out().println("  conditions");
        Table table = new Table("TYPE", "STATUS", "REASON", "DETAIL", "SINCE");
        conditions.forEach(condition -> table.row(
                condition.str("type"),
                condition.str("status"),
                condition.str("reason_code"),
                session.labels().of(condition.str("detail")),
                Text.time(condition.str("since"))));
        table.print(session.out(), "    ", session.width());
    }

    private static List<Doc> timeline(Session session, ResourceType type, String id, int limit) {
        boolean tenant = type.itemBase().apply(session.target()).startsWith("/v1/orgs/");
        String base = tenant ? session.target().orgPath() : "/v1/cluster";
        return EventPages.newest(session, base + "/events", EventPages.ofAggregate(id), limit);
    }

    private static boolean isTime(String name) {
        return name.endsWith("_at") || name.endsWith("_until") || name.equals("since") || name.equals("down_since");
    }

    private static void print(PrintStream out, int indent, Map<String, @Nullable Object> members) {
        String margin = " ".repeat(indent);
        members.forEach((name, value) -> {
            switch (value) {
                case null -> out.println(margin + name + ": -");
                case Map<?, ?> empty when empty.isEmpty() -> out.println(margin + name + ": -");
                case Map<?, ?> nested -> {
                    out.println(margin + name + ":");
                    print(out, indent + 2, new TreeMap<>(new Doc(nested).members()));
                }
                case List<?> list when list.isEmpty() -> out.println(margin + name + ": -");
                case List<?> list
                when list.stream().anyMatch(Map.class::isInstance) -> {
                    out.println(margin + name + ":");
                    list.forEach(item -> out.println(margin + "  - " + Text.safe(JsonWriter.line(item))));
                }
                case List<?> list ->
                    out.println(margin + name + ": "
                            + Text.safe(String.join(
                                    ", ", list.stream().map(String::valueOf).toList())));
                case String text ->
                    out.println(margin + name + ": " + (isTime(name) ? Text.time(text) : Text.safe(text)));
                default -> out.println(margin + name + ": " + Text.safe(String.valueOf(value)));
            }
        });
    }
}
