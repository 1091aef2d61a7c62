package dev.vt.cli.postgres;

import dev.vt.cli.core.Session;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.resource.ListCommand;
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
}
