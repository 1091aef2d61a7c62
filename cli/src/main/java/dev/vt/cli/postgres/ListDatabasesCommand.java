package dev.vt.cli.postgres;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.resource.ListCommand;
import java.util.List;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vt postgres list}. */
@Command(name = "list", description = "List databases")
final class ListDatabasesCommand extends ListCommand {
    @Option(names = "--include-deleted", description = "Also list deleted databases, which can be restored by ID")
    private boolean includeDeleted;

    ListDatabasesCommand() {
        super(PostgresCli.DATABASE);
    }

    @Override
    protected String collection(Session session) {
        return ApiClient.path(super.collection(session), "include_deleted", includeDeleted ? "true" : "");
    }

    private record Env(String id) {}

    /** With {@code --app} or {@code --env}, selects the databases that are attached there. */
    @Override
    protected Predicate<Doc> filter(Session session) {
        if (globals.app == null && globals.env == null) {
            return _ -> true;
        }
        Target target = session.target();
        List<Doc> envs = globals.env == null
                ? session.api().list(target.appPath() + "/envs", "listing environments")
                : List.of(target.env());
        List<String> ids = envs.stream().map(env -> env.as(Env.class).id()).toList();
        return item -> item.as(Database.class).attachments().stream().anyMatch(each -> ids.contains(each.envId()));
    }
}
