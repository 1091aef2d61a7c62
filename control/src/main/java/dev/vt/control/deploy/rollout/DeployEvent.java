package dev.vt.control.deploy.rollout;

import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.ShortName;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The events of a deploy. */
sealed interface DeployEvent {
    EventCodec<DeployEvent> CODEC = EventCodec.of(DeployEvent.class, "deploy");

    String STATUS_CHANGED = "deploy.status_changed";

    /**
     * @param kind {@code deploy} or {@code rollback}
     * @param processTypes all affected process types, including removed ones; sorted
     * @param strategy {@code rolling}, {@code replace} or {@code mixed}
     * @param previous the previous release of each process type that had one
     * @param gate null if the deploy applied its plan in the same batch
     */
    @EventType("deploy.created")
    record Created(
            @OneOf({"deploy", "rollback"}) String kind,
            @Ref("release_id") @Schema.Id("rel") String releaseId,
            @Size(min = 1) List<@Ref("process_type") @ShortName String> processTypes,
            @OneOf({"rolling", "replace", "mixed"}) String strategy,
            @Text(pattern = "^sha256:[0-9a-f]{64}$") String planHash,
            SortedMap<@ShortName String, @Ref("release_id") @Schema.Id("rel") String> previous,
            @Nullable DeployGate gate)
            implements DeployEvent {
        public Created {
            processTypes = List.copyOf(processTypes);
            previous = new TreeMap<>(previous);
        }
    }

    @EventType(STATUS_CHANGED)
    record StatusChanged(
            DeployStatus status,
            @Text(max = 200) @Nullable String reasonCode,
            @Text(max = 1000) @Nullable String detail,
            @Text(max = 1000) @Nullable String message)
            implements DeployEvent {}
}
