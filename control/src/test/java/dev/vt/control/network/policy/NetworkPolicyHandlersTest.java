package dev.vt.control.network.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class NetworkPolicyHandlersTest {

    @RegisterExtension
    static final TestServer server = TestServer.still();

    private static ObjectNode opening(Shop from, int port) {
        return Json.object().put("from_env_id", from.envId()).put("port", port);
    }

    private static TestReply open(Shop from, Shop to, int port) {
        return to.client().post(to.env() + "/network-policies", opening(from, port));
    }

    private static int count(Shop shop) {
        return shop.client()
                .get(shop.env() + "/network-policies")
                .json()
                .path("items")
                .size();
    }

    @Test
    void aPortIsOpenedOnceSeenFromBothSidesAndClosed() {
        Shop db = Shop.on(server);
        Shop web = db.another("web");

        TestReply opened = open(web, db, 5432);
        TestReply again = open(web, db, 5432);

        assertThat(opened.status()).as(opened.toString()).isEqualTo(201);
        assertThat(again.receiptStatus()).isEqualTo("unchanged");
        assertThat(again.resource().path("id").asText()).isEqualTo(opened.id());
        assertThat(count(db)).isEqualTo(1);
        assertThat(count(web)).isEqualTo(1);
        String item = db.org() + "/network-policies/" + opened.id();
        assertThat(db.client().get(item).json().path("to_env_id").asText()).isEqualTo(db.envId());

        assertThat(db.client().delete(item).status()).isEqualTo(200);

        assertThat(db.client().delete(item).receiptStatus()).isEqualTo("unchanged");
        assertThat(db.client().get(item).code()).isEqualTo("resource_deleted");
        assertThat(open(web, db, 5432).status()).as("the same again").isEqualTo(201);
    }

    @Test
    void nothingIsOpenedToItselfToAnotherOrgOrToNoPort() {
        Shop db = Shop.on(server);
        Shop foreign = db.inAnotherOrg("foreign");

        assertThat(open(db, db, 5432).code()).isEqualTo("invalid_argument");
        assertThat(open(foreign, db, 5432).code()).isEqualTo("not_found");
        assertThat(open(db.another("web"), db, 0).code()).isEqualTo("invalid_argument");
    }

    @Test
    void aPolicyGoesWithEitherEnvironment() {
        Shop db = Shop.on(server);
        Shop web = db.another("web");
        Shop jobs = db.another("jobs");
        open(web, db, 5432);
        open(db, jobs, 80);

        assertThat(web.client().delete(web.env()).status()).isEqualTo(200);
        assertThat(count(db)).isEqualTo(1);
        assertThat(jobs.client().delete(jobs.env()).status()).isEqualTo(200);
        assertThat(count(db)).isZero();
    }
}
