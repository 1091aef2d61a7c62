package dev.vt.control.storage.move;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.RunningOperation;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.storage.volume.Volumes;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reports the moves that failed recently, and those that are running. Thread-safe. */
record MoveOverview(StateReader state, Volumes volumes, Clock clock) {
    private static final String NAME = "volume moves";
    private static final Access READ = Access.org("volumes:read");

    List<OverviewSource> sources() {
        return List.of(
                OverviewSource.problems(NAME, READ, this::problems),
                OverviewSource.operations(NAME, READ, this::operations));
    }

    private List<ActiveProblem> problems() {
        Map<String, Move> newest = new TreeMap<>();
        select("updated_at > ?", clock.instant().minus(ActiveProblem.FAILURE_SHOWN_FOR))
                .forEach(move -> newest.put(move.created().volumeId(), move));
        return newest.values().stream()
                .filter(move -> move.end().status() == MoveStatus.FAILED)
                .flatMap(move -> volumes
                        .find(move.created().volumeId())
                        .filter(volume -> !volume.row().deleted())
                        .map(volume -> ActiveProblem.warning(
                                "volume_move_failed",
                                volume.subject(),
                                "the move of volume " + volume.name() + " failed",
                                ActiveProblem.cause(
                                        move.end().detail(), move.end().reasonCode()),
                                "vt volumes moves describe " + move.id()))
                        .stream())
                .toList();
    }

    private List<RunningOperation> operations() {
        return select("status = 'running'").stream()
                .map(move -> new RunningOperation(
                        move.id(),
                        RunningOperation.Kind.MOVE,
                        "move",
                        volumes.find(move.created().volumeId()).orElseThrow().subject(),
                        false,
                        move.step().word(),
                        move.row().createdAt(),
                        "vt volumes moves describe " + move.id()))
                .toList();
    }

    private List<Move> select(String condition, Object... arguments) {
        return state.read(
                handle -> handle.select("SELECT * FROM volume_moves WHERE " + condition + " ORDER BY id", arguments)
                        .map((row, context) -> Move.of(row))
                        .list());
    }
}
