package dev.vt.control.apps.scale;

import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.ShortName;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import java.util.List;
import java.util.SortedMap;

/** The scale and restart events. They belong to the environment aggregate. */
sealed interface ScaleEvent {
    EventCodec<ScaleEvent> CODEC = EventCodec.of(ScaleEvent.class, "scale");

    String SCALE_SET = "env.scale_set";
    String AUTOSCALED = "env.autoscaled";

    /**
     * @param scales the process types whose scale changes, sorted by name
     * @param source {@code api} or {@code manifest}
     */
    @EventType(SCALE_SET)
    record ScaleSet(
            @Size(min = 1) List<ProcessScale> scales,
            @OneOf({"api", "manifest"}) String source) implements ScaleEvent {
        public ScaleSet {
            scales = List.copyOf(scales);
        }

        static ScaleSet of(SortedMap<String, Integer> desired, String source) {
            return new ScaleSet(
                    desired.entrySet().stream()
                            .map(each -> new ProcessScale(each.getKey(), each.getValue()))
                            .toList(),
                    source);
        }
    }

    /** The desired instance count of one process type. */
    record ProcessScale(
            @Ref("process_type") @ShortName String processType,
            @Range(min = 0, max = 1000) int desired) {}

    /** @param reason the load that caused the change, for users */
    @EventType(AUTOSCALED)
    record Autoscaled(
            @Ref("process_type") @ShortName String processType,
            @Range(min = 1, max = 1000) int previous,
            @Range(min = 1, max = 1000) int desired,
            @Schema.Text(max = 512) String reason)
            implements ScaleEvent {}

    @EventType("env.restart_requested")
    record RestartRequested(
            @Size(min = 1) List<@Ref("process_type") @ShortName String> processTypes,
            @Schema.Id("restart") String restartId)
            implements ScaleEvent {
        public RestartRequested {
            processTypes = List.copyOf(processTypes);
        }
    }
}
