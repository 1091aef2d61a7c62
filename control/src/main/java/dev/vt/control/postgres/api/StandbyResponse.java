package dev.vt.control.postgres.api;

import dev.vt.control.fleet.node.Node;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.Observation;
import dev.vt.control.postgres.database.Topology;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The standby of a database in the API. */
@Ref("DatabaseStandby")
record StandbyResponse(
        @Doc("Only a standby that is in sync takes over automatically.")
        Status status,

        @Doc("The fault that keeps it from being in sync.") @Nullable
        String detail,

        @Nullable String node,
        @OmitEmpty String region,

        @Doc("The WAL that it has not stored yet. Absent unless it is connected.") @Nullable
        Long lagBytes,

        @Doc("A forced switchover can lose the commits since this time.") @Nullable
        Instant inSyncUntil,

        @Doc("Whether read URLs lead to it. Otherwise they lead to the primary.") @OmitEmpty
        boolean servesReads) {
    enum Status {
        PENDING,
        CATCHING_UP,
        IN_SYNC,
        TAKING_OVER,
        REMOVING
    }

    /** Returns null if the database neither has nor should have one. Pure. */
    static @Nullable StandbyResponse of(Database database, Observation seen, @Nullable Node node, Instant now) {
        Topology topology = database.topology();
        if (database.phase() == Database.Phase.DELETING
                || (!database.spec().standby() && topology.state().standby() == null)) {
            return null;
        }
        Optional<Observation.Standby> standby = Optional.ofNullable(seen.standby())
                .filter(_ -> now.isBefore(seen.at().plus(Observation.MAX_AGE)));
        Status status = switch (topology.state().stage()) {
            case SINGLE -> Status.PENDING;
            case CATCHING_UP, SYNCING, PROMOTING -> Status.CATCHING_UP;
            case IN_SYNC -> Status.IN_SYNC;
            case SWITCHING, FAILING_OVER -> Status.TAKING_OVER;
        };
        String detail = Stream.concat(
                        Stream.ofNullable(topology.fault()), standby.map(Observation.Standby::problem).stream())
                .collect(Collectors.joining("; "));
        return new StandbyResponse(
                database.spec().standby() ? status : Status.REMOVING,
                detail.isEmpty() ? null : detail,
                node == null ? null : node.name(),
                node == null ? "" : node.region(),
                standby.map(Observation.Standby::lagBytes).orElse(null),
                topology.inSyncUntil(),
                topology.standbyReadable());
    }
}
