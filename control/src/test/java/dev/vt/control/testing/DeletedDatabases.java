package dev.vt.control.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseEvent;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.postgres.database.Observation;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.Json;
import java.time.Instant;
import java.util.List;

/** Creates deleted databases with a restore window, without running PostgreSQL. The backups have no content. */
public final class DeletedDatabases {
    private static final String SEGMENT = "000000010000000000000001";

    private DeletedDatabases() {}

    /** Returns the API path of the database. */
    public static String create(TestServer server, Shop shop, String image) {
        TestClient client = shop.client();
        String project = client.get(shop.app()).json().path("project_id").asText();
        String id = client.post(
                        shop.org() + "/databases",
                        Json.object()
                                .put("project_id", project)
                                .put("name", "deleted")
                                .put("image", image))
                .id();
        String path = shop.org() + "/databases/" + id;
        Instant now = server.now();
        ResourceQueries<Database> databases =
                new ResourceQueries<>(server.control().store(), Database.TYPE);
        Database.Backups backups =
                new Database.Backups("main", List.of(new Database.BaseBackup("base", 1, SEGMENT, now, now)));
        server.control()
                .system()
                .asSystem(
                        "postgres",
                        draft -> Databases.edit(draft, databases.require(new OrgScope(server.orgId()), id))
                                .append(new DatabaseEvent.BackupsChanged(backups)));
        client.delete(path);
        TestNode.await(
                "the deletion",
                () -> client.get(path).json().path("status").asText().equals("deleted"));
        Observation stored = new Observation(
                now,
                null,
                null,
                null,
                new Observation.Archived("end", SEGMENT, 1, now, now),
                List.of(),
                null,
                null,
                null);
        server.control()
                .system()
                .asSystem(
                        "postgres",
                        draft -> draft.side(new SideOperation.Put(
                                "database_observation", id, Json.bytes(RecordJson.write(stored)), null)));
        assertThat(client.get(path).json().path("backup").has("restorable_until"))
                .isTrue();
        return path;
    }
}
