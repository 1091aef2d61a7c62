package dev.vt.control.postgres.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.postgres.api.DatabaseFeature;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseEvent;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class BaseBackupsTest {
    @RegisterExtension
    final TestServer server = TestServer.still();

    @Test
    void aBackupStartsOnlyWhileItsStoreAndItsDatabaseExist(@TempDir Path store) {
        Shop shop = Shop.on(server);
        Database kept = running(shop, "kept");
        Database deleted = running(shop, "deleted");
        BaseBackups backups = new BaseBackups(services());
        assertThat(backups.assignStore(kept)).isEmpty();

        ObjectNode config = Json.object();
        config.putObject("document").putObject("backup").putArray("stores").add("main=dir:" + store);
        server.operator().ifMatch(0).put("/v1/cluster/config", config);
        assertThat(backups.isDue(deleted)).isTrue();
        shop.client().delete(shop.org() + "/databases/" + deleted.id());

        assertThat(backups.assignStore(deleted)).isEmpty();
        assertThat(backups.assignStore(kept)).contains("main");
        assertThat(services().databases().get(kept.id()).backups()).isNotNull();
    }

    private Database running(Shop shop, String name) {
        String image = "registry.test/postgres:17";
        server.images().put(image, "postgres");
        ObjectNode body = Json.object().put("name", name).put("image", image);
        body.set("project_id", shop.client().get(shop.app()).json().path("project_id"));
        String id = shop.client().post(shop.org() + "/databases", body).id();
        services().append(id, Database.Phase.CREATING, new DatabaseEvent.Initialized());
        return services().databases().get(id);
    }

    private Services services() {
        return server.control().feature(DatabaseFeature.class).services();
    }
}
