package dev.vt.control.storage.move;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.storage.volume.Volume;
import dev.vt.control.storage.volume.VolumeProtection;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** HTTP endpoints for volume moves. */
final class MoveHandlers {
    record Body(@Nullable String targetNodeId) {}

    record Empty() {}

    private static final String ORG = "/v1/orgs/{org_id}";
    private static final String MOVES = ORG + "/moves";
    private static final String ITEM = MOVES + "/{volume_move_id}";

    private final Mutations mutations;
    private final StateReader state;
    private final Volumes volumes;
    private final Moves moves;

    MoveHandlers(Mutations mutations, StateReader state, Volumes volumes, Moves moves) {
        this.mutations = mutations;
        this.state = state;
        this.volumes = volumes;
        this.moves = moves;
    }

    List<Endpoint> endpoints() {
        Access read = Access.org("volumes:read");
        Access write = Access.org("volumes:write");
        return List.of(
                Endpoint.post("volumes.move", ORG + "/volumes/{volume_id}/move", write, this::create),
                Endpoint.list("moves.list", MOVES, read, Set.of("status", "volume_id"), this::list),
                Endpoint.get("moves.get", ITEM, read, this::get),
                Endpoint.post("moves.cancel", ITEM + "/cancel", write, this::cancel));
    }

    private Reply list(Call call) {
        return state.read(handle -> ListQuery.of("volume_moves")
                .in(call.org())
                .filter(call, "status")
                .filter(call, "volume_id")
                .page(call, handle, (row, context) -> Move.of(row).json()));
    }

    private Reply get(Call call) {
        return Reply.resource(find(call).json());
    }

    private Reply create(Call call) {
        Body body = call.body(Body.class);
        new Checks().id("/target_node_id", body.targetNodeId(), "node").done();
        String target = Objects.requireNonNull(body.targetNodeId());
        return mutations.run(
                call,
                draft -> {
                    Volume volume = volumes.find(call.org(), call.pathParameter("volume_id"))
                            .orElseThrow(Refusals::notFound);
                    new VolumeProtection(state).requireAdmin(call, volume.id(), "moving a volume");
                    draft.id("volume", volume.id());
                    if (volume.definition().homeNodeId().equals(target)) {
                        return;
                    }
                    String id = draft.newId("mov");
                    if (moves.start(draft, volume, id, target)) {
                        draft.id("move", id).resource(id).started("move", id);
                        draft.change(Change.create("move", id, volume.name() + " -> " + target));
                        Audit.allowed(draft, call, "volumes.move", volume.id());
                    }
                },
                id -> moves.find(id).map(Move::json));
    }

    private Reply cancel(Call call) {
        call.body(Empty.class);
        return mutations.run(
                call,
                draft -> {
                    Move move = find(call);
                    new VolumeProtection(state)
                            .requireAdmin(call, move.created().volumeId(), "cancelling a move");
                    draft.id("move", move.id()).resource(move.id());
                    if (!move.running()) {
                        return;
                    }
                    if (move.step() == MoveStep.STARTING) {
                        draft.refuse(Problem.of(
                                        ErrorCode.INVALID_STATE,
                                        "the move cannot be cancelled: the new volume has already replaced the old one")
                                .withHint("to undo the move, move the volume back"));
                        return;
                    }
                    moves.end(draft, move, MoveStatus.CANCELLED, "cancelled", null);
                    draft.change(Change.update("move", move.id(), move.id(), "cancelled"));
                },
                id -> moves.find(id).map(Move::json));
    }

    private Move find(Call call) {
        return moves.find(call.pathParameter("volume_move_id"))
                .filter(found -> call.org().orgId().equals(found.row().orgId()))
                .orElseThrow(Refusals::notFound);
    }
}
