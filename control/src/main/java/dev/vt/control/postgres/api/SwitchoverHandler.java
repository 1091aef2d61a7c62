package dev.vt.control.postgres.api;

import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.postgres.lifecycle.Members;
import dev.vt.control.postgres.lifecycle.Services;
import dev.vt.control.postgres.replication.Replication;
import dev.vt.kernel.ErrorCode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The endpoint that makes the standby the primary. Thread-safe. */
record SwitchoverHandler(Services services, DatabaseViews views) {
    record Switchover(
            @Doc(
                    "Also promotes a standby that is behind, if the primary's node is fenced. Its missing commits are lost.")
            @OmitEmpty
            boolean force) {}

    Reply switchOver(Call call) {
        Switchover body = RequestReader.read(call.bodyObject(), Switchover.class);
        return views.mutate(call, draft -> {
            Database database = views.changeable(call, "a switchover");
            Replication state = database.replication();
            draft.resource(database.id());
            if (state.standby() == null) {
                throw DatabaseViews.refusal(
                        ErrorCode.INVALID_STATE,
                        "database " + database.name() + " has no standby",
                        "vt postgres standby add " + database.name() + " --wait");
            }
            if (!state.stage().changesPrimary() || (body.force() && state.stage() == Replication.Stage.PROMOTING)) {
                Databases.changeTopology(
                        draft,
                        database,
                        state.stage() == Replication.Stage.IN_SYNC
                                ? state.in(Replication.Stage.SWITCHING)
                                : forced(database, body.force()),
                        null);
                DatabaseViews.audit(draft, call, database.id());
            }
        });
    }

    /** The old primary leaves the database, so that its volume is retained instead of overwritten. */
    private Replication forced(Database database, boolean force) {
        Instant until = database.topology().inSyncUntil();
        String standby = "the standby of " + database.name();
        if (until == null && database.replication().stage() != Replication.Stage.PROMOTING) {
            throw DatabaseViews.refusal(
                    ErrorCode.INVALID_STATE,
                    standby + " has no complete copy of the data yet",
                    "wait until it is in sync; if the primary is lost, run: vt postgres restore " + database.name()
                            + " --as NAME");
        }
        if (until != null && !force) {
            throw DatabaseViews.refusal(
                    ErrorCode.INVALID_STATE,
                    standby + " may lack the commits since " + until.truncatedTo(ChronoUnit.SECONDS),
                    "wait until it is in sync, or accept the loss: vt postgres switchover " + database.name()
                            + " --force");
        }
        Members members = new Members(services, database);
        String primary = database.replication().primary();
        if (!members.isFenced(primary)) {
            String node = members.node(primary).orElseThrow().name();
            throw DatabaseViews.refusal(
                    ErrorCode.INVALID_STATE,
                    "the primary on " + node + " may still accept writes",
                    "power that node off, then run: vt nodes fence " + node);
        }
        return database.replication().promoted().withStandby(null);
    }
}
