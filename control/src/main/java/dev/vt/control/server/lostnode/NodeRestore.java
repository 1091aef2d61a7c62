package dev.vt.control.server.lostnode;

import dev.vt.control.fleet.node.NodeData;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.SideRecord;
import dev.vt.kernel.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The request to restore what a node had. It is a side record; the restores themselves are events of each resource. */
record NodeRestore(String nodeId, Instant requestedAt, List<Item> items) {
    private static final String KIND = "node_restore";

    /** What the reconciler has done with an item since the request. */
    enum Step {
        PENDING,
        STARTED,
        NO_BACKUP,
        REFUSED
    }

    /** @param refusal why the restore could not start */
    record Item(
            NodeData.Kind kind,
            String id,
            String name,
            Step step,
            @Nullable Instant dataTime,
            @Nullable String refusal) {
        Item at(Step next, @Nullable String why) {
            return new Item(kind, id, name, next, dataTime, why);
        }

        Item restoredFrom(Instant time) {
            return new Item(kind, id, name, Step.STARTED, time, null);
        }
    }

    NodeRestore {
        items = List.copyOf(items);
    }

    static Optional<NodeRestore> find(StateReader state, String nodeId) {
        return state.side(KIND, nodeId).map(record -> RecordJson.read(Json.parse(record.content()), NodeRestore.class));
    }

    static List<NodeRestore> all(StateReader state) {
        return state
                .read(handle -> handle.select("SELECT key FROM log.side_records WHERE kind = ? ORDER BY key", KIND)
                        .mapTo(String.class)
                        .list())
                .stream()
                .flatMap(nodeId -> find(state, nodeId).stream())
                .toList();
    }

    /** Replaces the record, unless it changes concurrently. */
    static void change(
            Draft draft, StateReader state, String nodeId, Function<Optional<NodeRestore>, NodeRestore> next) {
        draft.race(new Precondition.Side(
                        KIND,
                        nodeId,
                        state.side(KIND, nodeId).map(SideRecord::version).orElse(0)))
                .side(new SideOperation.Put(
                        KIND, nodeId, Json.bytes(RecordJson.write(next.apply(find(state, nodeId)))), null));
    }

    NodeRestore with(Item changed) {
        return new NodeRestore(
                nodeId,
                requestedAt,
                items.stream()
                        .map(item -> item.id().equals(changed.id()) ? changed : item)
                        .toList());
    }
}
