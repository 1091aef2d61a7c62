package dev.vt.control.compute.reservation;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.compute.instance.InstanceEvent;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.testing.EventGoldens;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Listing and reclaiming overlay addresses, including those in cooldown. */
class IpamHandlersTest {
    @RegisterExtension
    final TestServer server = new TestServer();

    @Test
    void anAddressListsItsOwnerUntilItsCooldownEnds() {
        Shop shop = Shop.on(server);
        try (TestNode node = TestNode.on(server, "worker")) {
            shop.deployed("one", Shop.MANIFEST);
            await("an instance", () -> node.running().size() == 1);
            String instance = node.running().getFirst();

            JsonNode taken = addresses(shop, "?owner_id=" + instance);
            assertThat(taken).hasSize(1);
            assertThat(taken.path(0).path("state").asText()).isEqualTo("allocated");
            assertThat(taken.path(0).path("node_id").asText()).isEqualTo(node.id());
            assertThat(taken.path(0).path("env_id").asText()).isEqualTo(shop.envId());
            assertThat(taken.path(0).path("released_at").isNull()).isTrue();
            assertThat(addresses(shop, "?node_id=node_none")).isEmpty();

            ObjectNode none = Json.object();
            none.putArray("scales").addObject().put("process_type", "web").put("desired", 0);
            assertThat(shop.client().patch(shop.env() + "/scale", none).status())
                    .isEqualTo(200);
            await(
                    "it cools down",
                    () -> addresses(shop, "?owner_id=" + instance)
                            .path(0)
                            .path("state")
                            .asText()
                            .equals("cooldown"));
            Instant until = Instant.parse(addresses(shop, "?owner_id=" + instance)
                    .path(0)
                    .path("cooldown_until")
                    .asText());
            server.advance(Duration.between(server.now(), until).plusSeconds(1));
            assertThat(addresses(shop, "?owner_id=" + instance)).isEmpty();
        }
    }

    @Test
    void anUnallocatedAddressIsAStrayAndOneInUseIsNotReclaimed() {
        EventGoldens.check(
                InstanceEvent.class,
                "placement",
                "reclaimed",
                ReservationProjection.RECLAIMED,
                Json.object().put("owner_id", "inst_01k9ejzeaae4ma4jz41b93y214"));
        Shop shop = Shop.on(server);
        try (TestNode node = TestNode.on(server, "worker")) {
            shop.deployed("one", Shop.MANIFEST);
            await("an instance", () -> node.running().size() == 1);
            String address = addresses(shop, "").path(0).path("address").asText();
            node.observes("{\"overlay\":{\"addresses\":[\"" + address + "\",\"fd00::9:1\"]}}");

            await("a stray", () -> leaks(shop).size() == 1);

            assertThat(leaks(shop).path(0).path("kind").asText()).isEqualTo("stray");
            assertThat(leaks(shop).path(0).path("address").asText()).isEqualTo("fd00::9:1");
            assertThat(reclaim(shop, address).code()).isEqualTo("address_live");
            assertThat(reclaim(shop, "fd00::9:1").code()).isEqualTo("not_found");
        }
    }

    @Test
    void theAddressOfAnInstanceThatWasNeverReportedStoppedIsReclaimed() {
        Shop shop = Shop.on(server);
        try (TestNode node = TestNode.on(server, "worker")) {
            shop.deployed("one", Shop.MANIFEST);
            await("an instance", () -> node.running().size() == 1);
            String address = addresses(shop, "").path(0).path("address").asText();
            // As a server of an earlier version might have left it.
            server.control()
                    .system()
                    .asSystem(
                            "test",
                            draft -> draft.append(new NewEvent(
                                    new AggregateKey("address", address),
                                    ReservationProjection.RECLAIMED,
                                    Owner.NONE,
                                    Json.object().put("owner_id", node.running().getFirst()))));

            await(
                    "it cools down",
                    () -> addresses(shop, "").path(0).path("state").asText().equals("cooldown"));
            assertThat(reclaim(shop, address).receiptStatus()).isEqualTo("unchanged");
        }
    }

    /** The instance failed and its node was then lost, so it was never reported stopped. */
    @Test
    void anAddressWhoseOwnerIsLostIsReclaimedAndFreeAfterItsCooldown() {
        Shop shop = Shop.on(server);
        try (TestNode node = TestNode.on(server, "worker")) {
            shop.deployed("one", Shop.MANIFEST);
            await("an instance", () -> node.running().size() == 1);
            String instance = node.running().getFirst();
            String address = addresses(shop, "").path(0).path("address").asText();
            node.disconnect();
            assertThat(reclaim(shop, address).code()).isEqualTo("address_live");
            happened(
                    instance,
                    "instance.desired_state_changed",
                    "{\"desired_state\":\"stopped\",\"reason_code\":\"node_offline\"}");
            happened(
                    instance,
                    "instance.status_changed",
                    "{\"status\":\"failed\",\"boot_id\":\"boot_1\",\"restart_count\":0,"
                            + "\"reason_code\":\"exited\",\"reported_at\":\"2026-01-01T00:00:00.123Z\"}");
            assertThat(leaks(shop)).as("it may still be reported stopped").isEmpty();

            server.advance(Duration.ofMinutes(11));

            assertThat(leaks(shop)).hasSize(1);
            assertThat(leaks(shop).path(0).path("kind").asText()).isEqualTo("leak");
            assertThat(leaks(shop).path(0).path("owner_id").asText()).isEqualTo(instance);
            assertThat(reclaim(shop, address).receiptStatus()).isEqualTo("applied");
            assertThat(leaks(shop)).isEmpty();
            JsonNode cooling = addresses(shop, "?owner_id=" + instance).path(0);
            assertThat(cooling.path("state").asText()).isEqualTo("cooldown");
            server.advance(Duration.between(
                            server.now(),
                            Instant.parse(cooling.path("cooldown_until").asText()))
                    .plusSeconds(1));
            assertThat(addresses(shop, "?owner_id=" + instance)).isEmpty();
        }
    }

    private void happened(String instance, String type, String payload) {
        assertThat(server.control()
                        .system()
                        .asSystem(
                                "test",
                                draft -> draft.append(new NewEvent(
                                        new AggregateKey("instance", instance),
                                        type,
                                        Owner.org(server.orgId()),
                                        (ObjectNode) Json.parse(payload)))))
                .isInstanceOf(SystemMutations.Outcome.Applied.class);
    }

    private static JsonNode leaks(Shop shop) {
        return shop.client().get("/v1/ipam/leaks").json().path("items");
    }

    private static TestReply reclaim(Shop shop, String address) {
        return shop.client().send("POST", "/v1/ipam/" + address + "/reclaim", null);
    }

    private static JsonNode addresses(Shop shop, String query) {
        return shop.client().get("/v1/ipam" + query).json().path("items");
    }
}
