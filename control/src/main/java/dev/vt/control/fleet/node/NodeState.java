package dev.vt.control.fleet.node;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.Map;

/** The state of a node. */
public sealed interface NodeState {
    record Absent() implements NodeState {}

    /** A deleted node. Its id, address and ordinal are never reused. */
    record Gone() implements NodeState {}

    /**
     * @param inventory the latest reported inventory
     * @param fenced whether the node is confirmed to run nothing and has not reported since
     */
    record Member(
            Admission admission,
            Health health,
            JsonNode inventory,
            String agentVersion,
            Map<String, String> labels,
            boolean fenced,
            OverlayKey overlayKey)
            implements NodeState {
        public Member {
            labels = Map.copyOf(labels);
        }

        Member with(Admission newAdmission, Health newHealth) {
            boolean stillFenced = fenced && newHealth == Health.OFFLINE;
            return new Member(newAdmission, newHealth, inventory, agentVersion, labels, stillFenced, overlayKey);
        }

        Member withInventory(JsonNode newInventory) {
            return new Member(admission, health, newInventory, agentVersion, labels, fenced, overlayKey);
        }

        Member withAgentVersion(String newVersion) {
            return new Member(admission, health, inventory, newVersion, labels, fenced, overlayKey);
        }

        Member withLabels(Map<String, String> newLabels) {
            return new Member(admission, health, inventory, agentVersion, newLabels, fenced, overlayKey);
        }

        Member withFenced() {
            return new Member(admission, health, inventory, agentVersion, labels, true, overlayKey);
        }

        Member withOverlayKey(OverlayKey newKey) {
            return new Member(admission, health, inventory, agentVersion, labels, fenced, newKey);
        }
    }

    /** The administrative state, which operators set. */
    enum Admission {
        ENROLLED,
        ACTIVE,
        DRAINING,
        DISABLED,
        REVOKED;

        public String wire() {
            return name().toLowerCase(Locale.ROOT);
        }

        static Admission of(String wire) {
            return valueOf(wire.toUpperCase(Locale.ROOT));
        }
    }

    /** The health, which the monitor detects. */
    enum Health {
        ONLINE,
        SUSPECT,
        DEGRADED,
        OFFLINE;

        public String wire() {
            return name().toLowerCase(Locale.ROOT);
        }

        static Health of(String wire) {
            return valueOf(wire.toUpperCase(Locale.ROOT));
        }
    }
}
