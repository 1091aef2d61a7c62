package dev.vt.cli.resource;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Table;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The generic {@code list} command. */
@Command(name = "list", description = "List resources")
public class ListCommand extends VtCommand {
    private final ResourceType type;

    public ListCommand(ResourceType type) {
        this.type = type;
    }

    /** A list that can be filtered by status. */
    @Command(name = "list", description = "List resources")
    public static final class ByStatus extends ListCommand {
        @Option(names = "--status", paramLabel = "STATUS", description = "Only this status; repeatable")
        private List<String> statuses = List.of();

        public ByStatus(ResourceType type) {
            super(type);
        }

        @Override
        protected Predicate<Doc> filter(Session session) {
            return item -> statuses.isEmpty() || statuses.contains(item.str("status"));
        }
    }

    /** Returns the API path of the list. */
    protected String collection(Session session) {
        return type.collection().apply(session.target());
    }

    /** Returns the filter of the command's own flags. */
    protected Predicate<Doc> filter(Session session) {
        return _ -> true;
    }

    /** Returns the items that the table shows. JSON output has all. */
    protected List<Doc> tableRows(Session session, List<Doc> items) {
        return items;
    }

    /** Returns the filter of the target flags that did not already select the collection. */
    private Predicate<Doc> inTarget(Target target) {
        Predicate<Doc> wanted = _ -> true;
        for (String field : target.unusedFlags()) {
            if (type.parents().contains(field)) {
                String id = target.filter(field);
                wanted = wanted.and(item -> ResourceType.owner(item).id(field).equals(id));
            }
        }
        return wanted;
    }

    @Override
    public Optional<String> summary() {
        return Optional.of("List " + type.plural().replace('-', ' '));
    }

    @Override
    protected final int run(Session session) {
        List<Doc> items = session.api().list(collection(session), "listing " + type.plural()).stream()
                .filter(filter(session))
                .filter(inTarget(session.target()))
                .sorted(type.order())
                .toList();
        session.printList(type.schemaName(), items, () -> {
            List<ResourceType.Column> columns = type.columns().stream()
                    .filter(column -> column.isShownFor(items))
                    .toList();
            Table table =
                    new Table(columns.stream().map(ResourceType.Column::heading).toList());
            tableRows(session, items)
                    .forEach(item -> table.row(columns.stream()
                            .map(column -> column.cell().apply(item))
                            .toList()));
            table.print(session);
        });
        return 0;
    }
}
