package dev.vt.control.apps.desired;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.StoredEvent;
import dev.vt.kernel.Json;
import dev.vt.kernel.SharedVolumes;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The release that one process type of an environment should run; also the payload of {@code env.desired_release_set}.
 *
 * @param releaseId null if the process type is removed
 * @param deployId the deploy that set it
 * @param effectiveHash the hash of the release's manifest with the environment's overrides applied
 */
public record DesiredRelease(String processType, @Nullable String releaseId, String deployId, String effectiveHash) {
    public static final String EVENT = "env.desired_release_set";

    /**
     * Returns the event that records this desired release.
     *
     * @param selective whether instances are replaced only if what they run with changes, instead of by each new release
     */
    public NewEvent event(AggregateKey env, Owner owner, boolean selective) {
        ObjectNode payload = Json.object()
                .put("process_type", processType)
                .put("release_id", releaseId)
                .put("deploy_id", deployId)
                .put("effective_hash", effectiveHash);
        if (selective) {
            payload.put("selective", true);
        }
        return new NewEvent(env, EVENT, selective ? 2 : 1, owner, payload, null, null).correlatedWith(deployId);
    }

    static DesiredRelease parse(JsonNode payload) {
        JsonNode release = payload.path("release_id");
        return new DesiredRelease(
                payload.path("process_type").asText(),
                release.isNull() ? null : release.asText(),
                payload.path("deploy_id").asText(),
                payload.path("effective_hash").asText());
    }

    static DesiredRelease of(ResultSet row) throws SQLException {
        return new DesiredRelease(
                row.getString("process_type"),
                row.getString("release_id"),
                row.getString("deploy_id"),
                row.getString("effective_hash"));
    }

    /** Whether this event shows that its deploy is applied. The server of shared volumes starts before a release command. */
    public static boolean appliesDeploy(StoredEvent event) {
        return !event.payload().path("process_type").asText().equals(SharedVolumes.SERVER);
    }
}
