package dev.vt.cli.resource;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;

/** Lists apps or volumes. The table leaves out those of managed databases, unless {@code --app} selects one. */
@Command(name = "list", description = "List resources")
public final class ListWithoutDatabasesCommand extends ListCommand {
    private record Database(String name, String serverApp) {}

    private record Part(String name) {}

    private final String suffix;

    /** @param suffix matches what follows the name of a database's app in the name of its part */
    public ListWithoutDatabasesCommand(ResourceType type, String suffix) {
        super(type);
        this.suffix = suffix;
    }

    @Override
    protected List<Doc> tableRows(Session session, List<Doc> items) {
        if (globals.app != null
                || items.stream().noneMatch(item -> item.as(Part.class).name().startsWith("pg-"))) {
            return items;
        }
        List<Doc> databases;
        try {
            databases = session.api().list(session.target().orgPath() + "/databases", "listing databases");
        } catch (CliException unreadable) {
            // An older server has no databases, and a token may lack the scope.
            return items;
        }
        List<Doc> rows = new ArrayList<>(items);
        List<String> omitted = new ArrayList<>();
        for (Doc each : databases) {
            Database database = each.as(Database.class);
            if (rows.removeIf(
                    item -> item.as(Part.class).name().matches(Pattern.quote(database.serverApp()) + suffix))) {
                omitted.add(database.name());
            }
        }
        if (!omitted.isEmpty()) {
            session.note(Text.safe(
                    "databases: " + String.join(", ", omitted) + "; see: " + session.hint("vt postgres list")));
        }
        return rows;
    }
}
