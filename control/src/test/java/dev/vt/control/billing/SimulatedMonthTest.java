package dev.vt.control.billing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.billing.metering.Months;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.store.EventStore;
import dev.vt.kernel.Json;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Compares the statement of a month of random changes with an independent calculation. */
class SimulatedMonthTest {
    private static final Map<String, Long> MICROS_PER_UNIT = Map.of(
            "cpu", 17_990_000L, "memory", 4_333_333L, "volume", 87_500L, "ipv4", 3_600_000L, "site", 25_000_000L);
    private static final Map<String, Long> UNIT_SIZES =
            Map.of("cpu", 1000L, "memory", 1L << 30, "volume", 1L << 30, "ipv4", 1L, "site", 1L);

    @RegisterExtension
    final TestServer server = TestServer.still();

    @Test
    void aFewHundredChanges() throws InterruptedException {
        simulate(300, 3);
    }

    @Test
    @Tag("matrix")
    void tenThousandChanges() throws InterruptedException {
        simulate(10_000, 20);
    }

    private void simulate(int changes, int environments) throws InterruptedException {
        YearMonth month = Months.of(server.now().plus(Duration.ofDays(2))).plusMonths(1);
        Instant start = Instant.parse(month + "-01T00:00:00Z");
        Instant end = start.plus(Duration.ofDays(month.lengthOfMonth()));
        setPrices(1);
        List<Owner> owners = environments(environments);
        SimulatedCluster cluster = new SimulatedCluster(server, owners, start, end);
        cluster.run(30, start);
        cluster.run(changes, end);
        cluster.run(30, end.plus(Duration.ofDays(1)));
        server.advance(Duration.between(server.now(), end.plus(Duration.ofDays(1))));
        EventStore store = server.control().store().store();
        assertThat(store.awaitDerived(store.events().head(), Duration.ofMinutes(2)))
                .isTrue();

        String path = "/v1/billing/statement?month=" + month;
        String csvPath = "/v1/billing/statement/csv?month=" + month;
        TestReply statement = server.operator().get(path);
        byte[] csv = server.operator().get(csvPath).body();

        Map<List<String>, Long> expected = new HashMap<>();
        cluster.used.forEach(
                (key, used) -> expected.put(key, cents(key.getLast(), used, Duration.between(start, end))));
        assertThat(statement.json().path("closed").asBoolean())
                .as(statement.toString())
                .isTrue();
        assertThat(centsByLine(statement.json())).isEqualTo(expected);
        assertThat(expected.keySet()).extracting(List::getLast).containsAll(UNIT_SIZES.keySet());
        assertThat(cents(statement.json().path("total")))
                .isEqualTo(expected.values().stream().mapToLong(Long::longValue).sum());

        setPrices(2);
        String project =
                "/v1/orgs/" + server.orgId() + "/projects/" + owners.getFirst().projectId();
        assertThat(server.operator()
                        .patch(project, Json.object().put("name", "renamed"))
                        .status())
                .isEqualTo(200);
        store.rebuild("metering");
        store.rebuild("price_lists");
        assertThat(server.operator().get(path).body()).isEqualTo(statement.body());
        assertThat(server.operator().get(csvPath).body()).isEqualTo(csv);
    }

    private void setPrices(int factor) {
        ObjectNode body = Json.object().put("currency", "EUR");
        MICROS_PER_UNIT.forEach((meter, micros) -> body.withObjectProperty("prices")
                .put(meter, BigDecimal.valueOf(micros * factor, 6).toPlainString()));
        assertThat(server.operator().post("/v1/billing/prices", body).receiptStatus())
                .isEqualTo("applied");
    }

    private List<Owner> environments(int count) {
        Shop first = Shop.on(server);
        return IntStream.range(0, count)
                .mapToObj(i -> i % 2 == 0 ? first.another("shop-" + i) : first.inAnotherOrg("shop-" + i))
                .map(shop -> shop.client().get(shop.env()).json())
                .map(env -> new Owner(
                        env.path("org_id").asText(),
                        env.path("project_id").asText(),
                        env.path("app_id").asText(),
                        env.path("id").asText()))
                .toList();
    }

    private static Map<List<String>, Long> centsByLine(JsonNode statement) {
        return statement
                .path("lines")
                .valueStream()
                .collect(Collectors.toMap(
                        line -> List.of(
                                line.at("/resource/id").asText(),
                                line.path("meter").asText()),
                        line -> cents(line.path("amount"))));
    }

    private static long cents(JsonNode amount) {
        return Long.parseLong(amount.asText().replace(".", ""));
    }

    private static long cents(String meter, BigInteger used, Duration month) {
        BigInteger divisor = BigInteger.valueOf(Objects.requireNonNull(UNIT_SIZES.get(meter)) * 10_000)
                .multiply(BigInteger.valueOf(month.toMillis()));
        return used.multiply(BigInteger.valueOf(Objects.requireNonNull(MICROS_PER_UNIT.get(meter))))
                .add(divisor.shiftRight(1))
                .divide(divisor)
                .longValueExact();
    }
}
