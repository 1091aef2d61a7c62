package dev.vt.control.postgres.api;

import static java.util.Objects.requireNonNullElse;

import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseEvent;
import dev.vt.control.postgres.database.DatabaseFindings;
import dev.vt.control.postgres.database.DatabaseSettings;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.postgres.guest.Administration;
import dev.vt.control.postgres.lifecycle.Services;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The endpoints that change the settings of a database and show its activity. Thread-safe. */
record AdministrationHandlers(Services services, DatabaseViews views) {
    record Configure(
            @Doc("The PostgreSQL parameters to change. An empty value restores the default.") @OmitEmpty
            Map<@Text(max = 63) String, @Text(max = DatabaseSettings.MAX_VALUE_LENGTH) String> settings,

            @Doc("Whether apps may create further databases, for example for tests.") @Nullable
            Boolean allowCreateDatabase) {}

    Reply configure(Call call) {
        Configure body = RequestReader.read(call.bodyObject(), Configure.class);
        return views.mutate(call, draft -> {
            Database database = views.changeable(call, "changing its settings");
            DatabaseSettings old = database.settings();
            DatabaseSettings wanted = old.requested(
                    body.settings(), requireNonNullElse(body.allowCreateDatabase(), old.allowCreateDatabase()));
            DatabaseFindings findings = services.databases().findings(database.id());
            draft.resource(database.id());
            if (!wanted.hasSameValues(old)
                    || findings.rejectedSetting() != null
                    || !findings.pendingRestart().isEmpty()) {
                Databases.edit(draft, database).update(new DatabaseEvent.SettingsChanged(wanted));
                DatabaseViews.audit(draft, call, database.id());
            }
        });
    }

    /** The text of a running query can contain data. */
    Reply activity(Call call) {
        Database database = services.databases().require(call.org(), call.pathParameter("database_id"));
        views.authorize(call, database, "reading its queries");
        // Until then, the server may be one that scrubs a copy.
        if (database.phase() != Database.Phase.RUNNING) {
            throw unavailable(database, "it is not running");
        }
        try {
            return Reply.ok(RecordJson.write(new Administration(services.connect(database, () -> false)).activity()));
        } catch (IOException e) {
            throw unavailable(database, String.valueOf(e.getMessage()));
        }
    }

    private static ProblemException unavailable(Database database, String cause) {
        return DatabaseViews.refusal(
                ErrorCode.INVALID_STATE,
                "cannot query database " + database.name() + ": " + cause,
                "vt postgres describe " + database.name());
    }
}
