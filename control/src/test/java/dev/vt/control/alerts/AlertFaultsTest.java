package dev.vt.control.alerts;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.alerts.Faults.Fault;
import dev.vt.control.testing.TestServer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Injects twenty faults, and counts the messages that two webhooks receive. The clock is advanced instead of awaited.
 */
class AlertFaultsTest {
    private static final String CLUSTER = "/v1/cluster";

    @RegisterExtension
    final TestServer server = new TestServer();

    private final Monitor monitor = new Monitor(server);
    private final Map<String, String> channels = new HashMap<>();

    @Test
    void eachFaultGivesOneAlertAndOneResolutionAcrossLeaderChanges() {
        try (Receiver receiver = new Receiver();
                Faults cluster = new Faults(server, receiver)) {
            subscribe(receiver);
            int standing = standingMessages(receiver);
            cluster.deployTwiceSlowly(() -> monitor.runFor(30));
            monitor.runFor(25);
            assertThat(skip(messages(receiver), standing))
                    .as("after healthy deploys")
                    .isEmpty();

            List<Fault> faults = cluster.all();
            assertThat(faults.stream().map(Fault::code).distinct()).hasSize(20);
            standing = standingMessages(receiver);
            faults.forEach(fault -> fault.inject().run());
            awaitProblems(faults, true);
            // The leader changes once before the alerts are due, and once while they are open.
            monitor.runFor(15);
            changeLeader(cluster, faults, true);
            monitor.runFor(5);
            List<JsonNode> opened = skip(messages(receiver), standing);
            assertOnePerFault(opened, faults, "alert.opened");

            changeLeader(cluster, faults, true);
            monitor.runFor(35);
            assertThat(skip(messages(receiver), standing + faults.size()))
                    .as("after a leader change")
                    .isEmpty();

            faults.forEach(fault -> fault.repair().run());
            awaitProblems(faults, false);
            monitor.runFor(15);
            changeLeader(cluster, faults, false);
            monitor.runFor(35);
            List<JsonNode> resolved = skip(messages(receiver), standing + faults.size());
            assertOnePerFault(resolved, faults, "alert.resolved");
            assertThat(alertIds(resolved)).containsExactlyInAnyOrderElementsOf(alertIds(opened));
        }
    }

    private void subscribe(Receiver receiver) {
        for (String base : List.of(CLUSTER, "/v1/orgs/" + server.orgId())) {
            channels.put(
                    base,
                    server.operator()
                            .post(base + "/alert-channels", receiver.channel("webhook", "hook"))
                            .id());
        }
    }

    /** A test cluster has warnings of its own, such as that it does not gossip. */
    private int standingMessages(Receiver receiver) {
        monitor.runFor(25);
        return messages(receiver).size();
    }

    private void changeLeader(Faults cluster, List<Fault> faults, boolean present) {
        channels.forEach(monitor::awaitDelivery);
        cluster.changeLeader();
        awaitProblems(faults, present);
    }

    private void awaitProblems(List<Fault> faults, boolean present) {
        try {
            await(
                    "all problems " + (present ? "start" : "end"),
                    () -> active(faults).size() == (present ? faults.size() : 0));
        } catch (AssertionError e) {
            throw new AssertionError("the active faults are " + active(faults), e);
        }
    }

    private List<String> active(List<Fault> faults) {
        JsonNode problems = server.operator().get("/v1/problems").json().path("items");
        return faults.stream()
                .filter(fault -> has(problems, fault))
                .map(Fault::code)
                .toList();
    }

    private List<JsonNode> messages(Receiver receiver) {
        channels.forEach(monitor::awaitDelivery);
        return receiver.at("/hook").stream()
                .map(Receiver.Request::json)
                .filter(message -> !isSideEffect(message))
                .toList();
    }

    /** The backup store exists only for the fake agents. After a minute, the disconnected edge also affects the route of another fault. */
    private static boolean isSideEffect(JsonNode message) {
        List<String> codes = message.findValuesAsText("code");
        return codes.contains("doctor_backups")
                || (codes.contains("route_not_served")
                        && message.path("type").asText().equals("alert.updated"));
    }

    private static void assertOnePerFault(List<JsonNode> messages, List<Fault> faults, String type) {
        String titles =
                messages.stream().map(message -> message.path("title").asText()).collect(Collectors.joining("\n"));
        for (Fault fault : faults) {
            assertThat(messages.stream()
                            .filter(message -> has(message.at("/alert/problems"), fault))
                            .map(message -> message.path("type").asText()))
                    .as("%s among:%n%s", fault.code(), titles)
                    .containsExactly(type);
        }
        assertThat(messages.size()).as(titles).isEqualTo(faults.size());
    }

    private static boolean has(JsonNode problems, Fault fault) {
        return problems.valueStream()
                .anyMatch(problem -> problem.path("code").asText().equals(fault.code())
                        && problem.path("summary").asText().contains(fault.mentions()));
    }

    private static List<JsonNode> skip(List<JsonNode> messages, int count) {
        return messages.subList(count, messages.size());
    }

    private static List<String> alertIds(List<JsonNode> messages) {
        return messages.stream()
                .map(message -> message.at("/alert/id").asText())
                .toList();
    }
}
