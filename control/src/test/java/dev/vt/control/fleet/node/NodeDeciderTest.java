package dev.vt.control.fleet.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.fleet.node.NodeState.Admission;
import dev.vt.control.fleet.node.NodeState.Health;
import dev.vt.control.testing.EventGoldens;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeDeciderTest {
    /** The state changes that operators may make from each state. All others are refused. */
    private static final Map<Admission, Set<Admission>> ALLOWED = Map.of(
            Admission.ENROLLED, Set.of(Admission.ACTIVE, Admission.DISABLED, Admission.REVOKED),
            Admission.ACTIVE, Set.of(Admission.DRAINING, Admission.DISABLED, Admission.REVOKED),
            Admission.DRAINING, Set.of(Admission.ACTIVE, Admission.DISABLED, Admission.REVOKED),
            Admission.DISABLED, Set.of(Admission.ACTIVE, Admission.REVOKED),
            Admission.REVOKED, Set.of());

    private static final OverlayKey KEY = new OverlayKey("a", 1, 1, null, null, Instant.EPOCH);

    private static NodeState.Member member(Admission admission, Health health) {
        return new NodeState.Member(admission, health, Json.object(), "1", Map.of(), false, KEY, false, null);
    }

    private static NodeState.Member memberWith(OverlayKey key) {
        return new NodeState.Member(
                Admission.ACTIVE, Health.ONLINE, Json.object(), "1", Map.of(), false, key, false, null);
    }

    @Test
    void everyOperatorTransitionMatchesTheTable() {
        for (Admission from : Admission.values()) {
            for (Admission to : Admission.values()) {
                Decision<NodeEvent> decision =
                        NodeDecider.decide(member(from, Health.ONLINE), new NodeCommand.Admit(to, null, false));
                if (from == to) {
                    assertThat(decision).isEqualTo(Decision.unchanged());
                } else if (ALLOWED.getOrDefault(from, Set.of()).contains(to)) {
                    assertThat(decision).as(from + " to " + to).isInstanceOf(Decision.Accepted.class);
                } else {
                    assertThat(decision).as(from + " to " + to).isInstanceOf(Decision.Refused.class);
                }
            }
        }
    }

    @Test
    void forceAndReasonAreRecordedEvenIfTheStateStays() {
        NodeState draining = member(Admission.DRAINING, Health.OFFLINE);
        NodeCommand force = new NodeCommand.Admit(Admission.DRAINING, "disk", true);
        assertThat(NodeDecider.decide(draining, force))
                .isEqualTo(Decision.accept(new NodeEvent.StateChanged(
                        Admission.DRAINING, Health.OFFLINE, Json.object().put("forced", true), "operator", "disk")));
        NodeState forced = new NodeState.Member(
                Admission.DRAINING, Health.OFFLINE, Json.object(), "1", Map.of(), false, KEY, true, "disk");
        assertThat(NodeDecider.decide(forced, force)).isEqualTo(Decision.unchanged());
        assertThat(NodeDecider.decide(forced, new NodeCommand.Fence("usr_1", "unplugged", false)))
                .isEqualTo(Decision.accept(List.of(
                        new NodeEvent.StateChanged(
                                Admission.DRAINING, Health.OFFLINE, Json.object(), "operator", "unplugged"),
                        new NodeEvent.Fenced("usr_1"))));
    }

    @Test
    void aRevokedNodeIsNotObservedAnyMoreAndDescribesNothing() {
        NodeState revoked = member(Admission.REVOKED, Health.ONLINE);
        assertThat(NodeDecider.decide(revoked, new NodeCommand.Observe(Health.OFFLINE, "silent", Json.object())))
                .isEqualTo(Decision.unchanged());
        assertThat(NodeDecider.decide(revoked, new NodeCommand.Describe(Json.object(), "2")))
                .isEqualTo(Decision.refuse(ErrorCode.FORBIDDEN, "the node is revoked"));
    }

    @Test
    void onlyAnOfflineNodeCanBeFenced() {
        assertThat(NodeDecider.decide(member(Admission.ACTIVE, Health.SUSPECT), new NodeCommand.Fence("usr_1")))
                .isInstanceOf(Decision.Refused.class);
        assertThat(NodeDecider.decide(member(Admission.ACTIVE, Health.OFFLINE), new NodeCommand.Fence("usr_1")))
                .isEqualTo(Decision.accept(new NodeEvent.Fenced("usr_1")));
        NodeState fenced = new NodeState.Member(
                Admission.ACTIVE, Health.OFFLINE, Json.object(), "1", Map.of(), true, KEY, false, null);
        assertThat(NodeDecider.decide(fenced, new NodeCommand.Fence("usr_1"))).isEqualTo(Decision.unchanged());
    }

    @Test
    void aNodeGoesWithNothingOnItOrByForceOnceItIsSilent() {
        NodeState online = member(Admission.ACTIVE, Health.ONLINE);
        NodeState offline = member(Admission.ACTIVE, Health.OFFLINE);

        assertThat(NodeDecider.decide(online, new NodeCommand.Delete(List.of(), false)))
                .isEqualTo(Decision.accept(new NodeEvent.Deleted(false)));
        assertThat(code(NodeDecider.decide(offline, new NodeCommand.Delete(List.of("inst_1"), false))))
                .isEqualTo(ErrorCode.IN_USE);
        assertThat(code(NodeDecider.decide(online, new NodeCommand.Delete(List.of("inst_1"), true))))
                .isEqualTo(ErrorCode.INVALID_STATE);
        assertThat(NodeDecider.decide(offline, new NodeCommand.Delete(List.of("inst_1"), true)))
                .isEqualTo(Decision.accept(new NodeEvent.Deleted(true)));
    }

    @Test
    void aDeletedNodeIsAskedNothingAndDeletedAgainWithoutHarm() {
        NodeState gone = new NodeState.Gone();

        assertThat(NodeDecider.decide(gone, new NodeCommand.Delete(List.of(), false)))
                .isEqualTo(Decision.unchanged());
        assertThat(code(NodeDecider.decide(gone, new NodeCommand.Admit(Admission.ACTIVE, null, false))))
                .isEqualTo(ErrorCode.RESOURCE_DELETED);
        assertThat(code(NodeDecider.decide(gone, new NodeCommand.Confirm()))).isEqualTo(ErrorCode.RESOURCE_DELETED);
    }

    @Test
    void eventsOfKeysAreGoldenAndRoundTrip() {
        Map.of(
                        "overlay_key_requested",
                        new NodeEvent.OverlayKeyRequested(2),
                        "overlay_key_activated",
                        new NodeEvent.OverlayKeyActivated(
                                "BFsZ7AGbzW3MoUk7E5fqK9Pjo+d+FZoEa5tB8whGvS4=",
                                2,
                                Instant.parse("2030-01-02T03:04:05Z")))
                .forEach((name, event) -> {
                    EventGoldens.check(
                            NodeFeature.class,
                            "node",
                            name,
                            NodeEvent.CODEC.type(event),
                            NodeEvent.CODEC.payload(event));
                    assertThat(NodeEvent.CODEC.parse(NodeEvent.CODEC.type(event), NodeEvent.CODEC.payload(event)))
                            .isEqualTo(event);
                });
    }

    @Test
    void oneKeyIsChangedAtATime() {
        Instant now = Instant.parse("2030-01-01T00:00:00Z");
        NodeState node = member(Admission.ACTIVE, Health.ONLINE);
        NodeCommand rotate = new NodeCommand.RotateKey(now);

        assertThat(NodeDecider.decide(node, new NodeCommand.ActivateKey("b", now)))
                .as("no key was requested")
                .isEqualTo(Decision.unchanged());
        assertThat(NodeDecider.decide(node, rotate)).isEqualTo(Decision.accept(new NodeEvent.OverlayKeyRequested(2)));
        NodeState asked = memberWith(new OverlayKey("a", 1, 2, null, null, Instant.EPOCH));
        assertThat(code(NodeDecider.decide(asked, rotate))).isEqualTo(ErrorCode.ROTATION_IN_PROGRESS);
        assertThat(NodeDecider.decide(asked, new NodeCommand.ActivateKey("a", now)))
                .as("the old one")
                .isEqualTo(Decision.unchanged());
        NodeEvent activated = new NodeEvent.OverlayKeyActivated("b", 2, now.plusSeconds(5));
        assertThat(NodeDecider.decide(asked, new NodeCommand.ActivateKey("b", now.plusSeconds(5))))
                .isEqualTo(Decision.accept(activated));
        NodeState changed = memberWith(new OverlayKey("b", 2, 2, "a", now.plusSeconds(5), now));
        assertThat(code(NodeDecider.decide(changed, rotate))).isEqualTo(ErrorCode.ROTATION_IN_PROGRESS);
        assertThat(NodeDecider.decide(changed, new NodeCommand.RotateKey(now.plusSeconds(5))))
                .isEqualTo(Decision.accept(new NodeEvent.OverlayKeyRequested(3)));
        assertThat(code(NodeDecider.decide(member(Admission.REVOKED, Health.ONLINE), rotate)))
                .isEqualTo(ErrorCode.INVALID_STATE);
    }

    private static ErrorCode code(Decision<NodeEvent> decision) {
        return ((Decision.Refused<NodeEvent>) decision).problem().code();
    }

    @Test
    void addressesAndBlocksFollowTheOrdinal() {
        String address = OverlayAddresses.node("fd12:3456:789a::/48", 258);
        assertThat(address).isEqualTo("fd12:3456:789a::102");
        assertThat(OverlayAddresses.block(address)).isEqualTo("fd12:3456:789a:0:202::/80");
        assertThat(OverlayAddresses.ordinal(address)).isEqualTo(258);
    }
}
