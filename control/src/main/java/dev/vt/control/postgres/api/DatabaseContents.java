package dev.vt.control.postgres.api;

import dev.vt.control.deploy.deletion.ProjectDatabases;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.lifecycle.Services;
import java.util.List;

/** Describes databases to a cascading deletion. Thread-safe. */
public record DatabaseContents(Services services) implements ProjectDatabases {
    @Override
    public List<Entry> in(String projectId) {
        DatabaseViews views = new DatabaseViews(services);
        return services.databases().in(projectId).stream()
                .map(database -> new Entry(
                        database.id(),
                        database.name(),
                        database.appId(),
                        database.clients().attachments().stream()
                                .map(Database.Attachment::envId)
                                .toList(),
                        services.databases().window(database).isPresent(),
                        views.isProtected(database),
                        database.isDrill() || database.isTemporary()))
                .toList();
    }
}
