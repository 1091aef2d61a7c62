package dev.vt.control.fleet.node;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A node's WireGuard key as the cluster knows it (network.md O12, ADR 84).
 *
 * @param publicKey base64, valid from {@code switchAt} on; null: the node has no part in the mesh
 * @param generation of it; 1 is the one of the enrolment
 * @param wantedGeneration more than {@code generation}: the node was asked for another
 * @param previousKey valid until {@code switchAt}
 * @param switchAt null: the key was never changed
 * @param since when the cluster learned of it
 */
public record OverlayKey(
        @Nullable String publicKey,
        int generation,
        int wantedGeneration,
        @Nullable String previousKey,
        @Nullable Instant switchAt,
        Instant since) {
    /** Of a node that has none. */
    static final OverlayKey NONE = new OverlayKey(null, 1, 1, null, null, Instant.EPOCH);

    boolean isWanted() {
        return wantedGeneration > generation;
    }

    /** Whether a second rotation would meet the first. */
    boolean isChanging(Instant now) {
        return isWanted() || (switchAt != null && now.isBefore(switchAt));
    }

    OverlayKey requested(int newGeneration) {
        return new OverlayKey(publicKey, generation, newGeneration, previousKey, switchAt, since);
    }

    OverlayKey activated(String newKey, int newGeneration, Instant at) {
        return new OverlayKey(newKey, newGeneration, newGeneration, publicKey, at, at);
    }
}
