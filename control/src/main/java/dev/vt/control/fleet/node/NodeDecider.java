package dev.vt.control.fleet.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.fleet.node.NodeState.Admission;
import dev.vt.control.fleet.node.NodeState.Health;
import dev.vt.control.framework.http.Refusals;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Decides the events or the refusal for a node command. Pure. */
final class NodeDecider {
    private static final int MAX_LISTED = 20;

    private NodeDecider() {}

    static Decision<NodeEvent> decide(NodeState state, NodeCommand command) {
        return switch (state) {
            case NodeState.Absent() ->
                command instanceof NodeCommand.Enroll(NodeEvent.Enrolled enrolled)
                        ? Decision.accept(enrolled)
                        : Decision.refuse(ErrorCode.NOT_FOUND, "there is no such node");
            case NodeState.Gone() ->
                command instanceof NodeCommand.Delete
                        ? Decision.unchanged()
                        : Decision.refuse(Refusals.deletedProblem());
            case NodeState.Member member -> decide(member, command);
        };
    }

    private static Decision<NodeEvent> decide(NodeState.Member member, NodeCommand command) {
        return switch (command) {
            case NodeCommand.Enroll enroll -> Decision.refuse(ErrorCode.KEY_ENROLLED, "the node is already enrolled");
            case NodeCommand.Admit admit -> admit(member, admit);
            case NodeCommand.Observe(Health health, String reason, ObjectNode signals) ->
                member.health() == health || member.admission() == Admission.REVOKED
                        ? Decision.unchanged()
                        : Decision.accept(
                                new NodeEvent.StateChanged(member.admission(), health, signals, reason, null));
            case NodeCommand.CutOff(ObjectNode signals) ->
                member.health() == Health.OFFLINE || member.admission() == Admission.REVOKED
                        ? Decision.unchanged()
                        : Decision.accept(new NodeEvent.StateChanged(
                                member.admission(), Health.SUSPECT, signals, RegionOutages.REASON, null));
            case NodeCommand.Await(boolean abandoned, String reason) ->
                member.admission() != Admission.ENROLLED
                        ? Decision.unchanged()
                        : Decision.accept(
                                new NodeEvent.StateChanged(
                                        abandoned ? Admission.REVOKED : Admission.ENROLLED,
                                        member.health(),
                                        Json.object(),
                                        reason,
                                        abandoned
                                                ? "the agent never connected; delete the node and enroll the machine again"
                                                : "the node is enrolled, but its agent has not connected; start it with vt agent run"));
            case NodeCommand.Confirm() ->
                member.admission() == Admission.ENROLLED
                        ? Decision.accept(new NodeEvent.StateChanged(
                                Admission.ACTIVE, Health.ONLINE, Json.object().put("link", "up"), "confirmed", null))
                        : Decision.unchanged();
            case NodeCommand.Describe(ObjectNode inventory, String agentVersion) ->
                describe(member, inventory, agentVersion);
            case NodeCommand.Renew(NodeEvent.CertificateRenewed renewed) ->
                member.admission() == Admission.REVOKED
                        ? Decision.refuse(ErrorCode.FORBIDDEN, "the node is revoked")
                        : Decision.accept(renewed);
            case NodeCommand.SetLabels(var labels) ->
                member.labels().equals(labels)
                        ? Decision.unchanged()
                        : Decision.accept(new NodeEvent.LabelsSet(labels));
            case NodeCommand.SetAddresses(var current, var wanted) ->
                current.equals(wanted) ? Decision.unchanged() : Decision.accept(new NodeEvent.AddressesSet(wanted));
            case NodeCommand.RotateKey(Instant now) -> rotate(member, now);
            case NodeCommand.ActivateKey(String publicKey, Instant activateAt) ->
                member.overlayKey().isWanted()
                                && !publicKey.equals(member.overlayKey().publicKey())
                        ? Decision.accept(new NodeEvent.OverlayKeyActivated(
                                publicKey, member.overlayKey().wantedGeneration(), activateAt))
                        : Decision.unchanged();
            case NodeCommand.Fence fence -> fence(member, fence);
            case NodeCommand.Delete delete -> delete(member, delete);
        };
    }

    /**
     * A forced delete requires the node to be offline; otherwise its workloads would also start elsewhere and run
     * twice.
     */
    private static Decision<NodeEvent> delete(NodeState.Member member, NodeCommand.Delete delete) {
        if (delete.users().isEmpty()) {
            return Decision.accept(new NodeEvent.Deleted(false));
        }
        if (!delete.forced()) {
            return Decision.refuse(Problem.of(ErrorCode.IN_USE, "the node has instances, VMs or volumes")
                    .withDetails(Map.of(
                            "users",
                            delete.users().stream().limit(MAX_LISTED).toList(),
                            "count",
                            delete.users().size()))
                    .withHint(
                            "drain it first: vt nodes drain NODE; or delete it with --force once it is switched off"));
        }
        return member.health() == Health.OFFLINE
                ? Decision.accept(new NodeEvent.Deleted(true))
                : Decision.refuse(Problem.of(
                                ErrorCode.INVALID_STATE,
                                "a node that has instances cannot be deleted until it is offline")
                        .withHint("switch the machine off, or drain it first: vt nodes drain NODE"));
    }

    private static Decision<NodeEvent> admit(NodeState.Member member, NodeCommand.Admit admit) {
        Admission wanted = admit.wanted();
        boolean same = member.admission() == wanted;
        boolean amends = (admit.forced() && !member.drainForced())
                || (admit.reason() != null && !admit.reason().equals(member.detail()));
        if (same && !amends) {
            return Decision.unchanged();
        }
        boolean allowed = same
                || switch (wanted) {
                    case ENROLLED -> false;
                    case ACTIVE, DISABLED -> member.admission() != Admission.REVOKED;
                    case DRAINING -> member.admission() == Admission.ACTIVE;
                    case REVOKED -> true;
                };
        if (!allowed) {
            return Decision.refuse(
                    ErrorCode.INVALID_STATE,
                    "a node that is " + member.admission().wire() + " cannot become " + wanted.wire());
        }
        ObjectNode signals = Json.object();
        if (admit.forced()) {
            signals.put("forced", true);
        }
        return Decision.accept(
                new NodeEvent.StateChanged(wanted, member.health(), signals, "operator", admit.reason()));
    }

    private static Decision<NodeEvent> describe(NodeState.Member member, ObjectNode inventory, String agentVersion) {
        if (member.admission() == Admission.REVOKED) {
            return Decision.refuse(ErrorCode.FORBIDDEN, "the node is revoked");
        }
        List<NodeEvent> events = new ArrayList<>();
        if (!member.inventory().equals(inventory)) {
            events.add(new NodeEvent.CapacityUpdated(NodeCapacity.of(inventory), Map.of(), null, inventory));
        }
        if (!member.agentVersion().equals(agentVersion)) {
            events.add(new NodeEvent.Upgraded(agentVersion));
        }
        return Decision.accept(events);
    }

    /** A node has one valid key at a time, so rotations cannot overlap. */
    private static Decision<NodeEvent> rotate(NodeState.Member member, Instant now) {
        OverlayKey key = member.overlayKey();
        if (key.publicKey() == null || member.admission() == Admission.REVOKED) {
            return Decision.refuse(ErrorCode.INVALID_STATE, "the node is not part of the overlay network");
        }
        return key.isChanging(now)
                ? Decision.refuse(
                        Problem.of(ErrorCode.ROTATION_IN_PROGRESS, "a key rotation is already in progress on this node")
                                .withHint("vt cluster overlay matrix"))
                : Decision.accept(new NodeEvent.OverlayKeyRequested(Math.addExact(key.generation(), 1)));
    }

    private static Decision<NodeEvent> fence(NodeState.Member member, NodeCommand.Fence fence) {
        boolean staysSuspect = member.health() == Health.SUSPECT && fence.massSuspicion();
        if (!member.fenced() && member.health() != Health.OFFLINE && !staysSuspect) {
            return Decision.refuse(Problem.of(ErrorCode.INVALID_STATE, "only a node that is offline can be fenced")
                    .withHint("power the machine off, and wait until it is offline: vt nodes list"));
        }
        List<NodeEvent> events = new ArrayList<>();
        String reason = fence.reason();
        if (staysSuspect || (reason != null && !reason.equals(member.detail()))) {
            events.add(
                    new NodeEvent.StateChanged(member.admission(), Health.OFFLINE, Json.object(), "operator", reason));
        }
        if (!member.fenced()) {
            events.add(new NodeEvent.Fenced(fence.confirmedBy()));
        }
        return Decision.accept(events);
    }
}
