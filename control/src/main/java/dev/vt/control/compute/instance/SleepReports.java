package dev.vt.control.compute.instance;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.api.node.SleepStatus;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.kernel.Json;
import dev.vt.scheduler.view.GroupKey;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the sleep status of instances from the heartbeats of their nodes. Thread-safe. */
public final class SleepReports {
    private static final Logger log = LoggerFactory.getLogger(SleepReports.class);

    private final StateReader state;
    private final Heartbeats heartbeats;

    public SleepReports(StateReader state, Heartbeats heartbeats) {
        this.state = state;
        this.heartbeats = heartbeats;
    }

    /** Empty if the instance never sleeps or is not ready, or if its node does not report. */
    Optional<SleepStatus> of(Instance instance) {
        return heartbeats.last(instance.nodeId()).stream()
                .flatMap(last -> last.observed().path("instances").valueStream())
                .filter(reported -> reported.has("sleep")
                        && reported.path("instance_id").asText().equals(instance.id()))
                .findFirst()
                .filter(reported ->
                        instance.ready() && heartbeats.responsiveNodes().contains(instance.nodeId()))
                .flatMap(reported -> parse(reported.path("sleep")));
    }

    /** Counts the sleeping instances of environments by group. */
    public Map<GroupKey, Long> sleeping(EnvSelection envs) {
        List<String> maySleep = heartbeats.responsiveNodes().stream()
                .flatMap(node -> heartbeats.last(node).stream())
                .flatMap(last -> last.observed().path("instances").valueStream())
                .filter(reported -> reported.has("sleep"))
                .map(reported -> reported.path("instance_id").asText())
                .toList();
        return state
                .read(handle -> envs.bind(handle.createQuery("SELECT * FROM " + Instance.FROM
                                + " WHERE (:all OR env_id = ANY(:envs)) AND status = 'ready' AND id = ANY(:ids)"))
                        .bindArray("ids", String.class, maySleep)
                        .map((row, context) -> Instance.of(row))
                        .list())
                .stream()
                .filter(instance -> of(instance)
                        .filter(sleep -> sleep.state() == SleepStatus.State.SLEEPING)
                        .isPresent())
                .collect(Collectors.groupingBy(
                        instance -> new GroupKey(
                                Objects.requireNonNull(instance.row().envId()), instance.processType()),
                        Collectors.counting()));
    }

    private static Optional<SleepStatus> parse(JsonNode reported) {
        try {
            return Optional.ofNullable(Json.convert(reported, SleepStatus.class));
        } catch (IllegalArgumentException e) {
            log.debug("heartbeat has a malformed sleep status", e);
            return Optional.empty();
        }
    }
}
