package dev.vt.control.deploy.rollout;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The events of a deploy. */
sealed interface DeployEvent {
    /**
     * @param kind {@code deploy} or {@code rollback}
     * @param processTypes all affected process types, including removed ones; sorted
     * @param strategy {@code rolling}, {@code replace} or {@code mixed}
     * @param previous the previous release of each process type that had one
     * @param gate null if the deploy applied its plan in the same batch
     */
    record Created(
            String kind,
            String releaseId,
            List<String> processTypes,
            String strategy,
            String planHash,
            SortedMap<String, String> previous,
            @Nullable DeployGate gate)
            implements DeployEvent {
        public Created {
            processTypes = List.copyOf(processTypes);
            previous = new TreeMap<>(previous);
        }
    }

    record StatusChanged(
            DeployStatus status,
            @Nullable String reasonCode,
            @Nullable String detail,
            @Nullable String message) implements DeployEvent {}
}
