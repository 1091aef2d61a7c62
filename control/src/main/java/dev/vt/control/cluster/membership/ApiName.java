package dev.vt.control.cluster.membership;

import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.Json;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * The public name of the API in Raft mode, as a side record. A server that is configured with a name publishes it at
 * start-up, and servers without one adopt it.
 *
 * @param serverId the server that published it
 * @param challengeDir the directory from which an edge on a server's host serves ACME challenges; null if there is none
 */
public record ApiName(
        String domain,
        Source source,
        String serverId,
        @Nullable String challengeDir) {
    private static final String KIND = "api_name";
    private static final String KEY = "current";

    /** Where the name's certificate comes from. */
    public enum Source {
        CLUSTER_CA,
        FILES,
        ACME
    }

    public static Optional<ApiName> find(StateReader state) {
        return state.read(ApiName::find);
    }

    public static Optional<ApiName> find(Handle handle) {
        return handle.select("SELECT content FROM log.side_records WHERE kind = ? AND key = ?", KIND, KEY)
                .mapTo(byte[].class)
                .findOne()
                .map(content -> RecordJson.read(Json.parse(content), ApiName.class));
    }

    public SideOperation put() {
        return new SideOperation.Put(KIND, KEY, Json.bytes(RecordJson.write(this)), null);
    }

    public static SideOperation delete() {
        return new SideOperation.Delete(KIND, KEY);
    }
}
