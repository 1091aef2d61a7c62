package dev.vt.control.framework.resource;

import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import io.helidon.webserver.http.HttpService;
import io.helidon.websocket.WsListener;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * What one resource type or service adds to the server. Everything but the name is optional. See also
 * {@link ResourceFeature}.
 */
public interface Feature {
    /** Returns the name, singular and in snake case, of the OpenAPI fragment {@code api/openapi/<name>.yaml}. */
    String name();

    default List<Endpoint> endpoints() {
        return List.of();
    }

    /**
     * Returns the views that are written in the transaction of each batch, in the order in which features are
     * registered.
     */
    default List<Projection> coreProjections() {
        return List.of();
    }

    /** Returns the views that follow the log asynchronously from a checkpoint. They may read any core view. */
    default List<Projection> derivedProjections() {
        return List.of();
    }

    /** Registers the schemas of the events that this feature writes, usually with {@link EventCodec#register}. */
    default void registerEvents(EventSchemas.Builder schemas) {}

    /** Returns the records that are encrypted with the master key, so that a key rotation can rewrap them. */
    default List<SealedRecords> sealedRecords() {
        return List.of();
    }

    /** Returns the finished rows of its core views that are removed after their retention period. */
    default List<History> histories() {
        return List.of();
    }

    default List<Reconciler> reconcilers() {
        return List.of();
    }

    /** Returns what it contributes to the list of problems and to the list of running operations. */
    default List<OverviewSource> overview() {
        return List.of();
    }

    /** Whether the OpenAPI fragment is generated from the signatures of the endpoints instead of written by hand. */
    default boolean generatesOpenApi() {
        return false;
    }

    /** Returns the names of the OpenAPI fragments, without {@code .yaml}. */
    default List<String> openApiFragments() {
        return endpoints().isEmpty() ? List.of() : List.of(name());
    }

    /** Returns the other protocols served on the HTTP port, by path prefix. They do their own authentication. */
    default Map<String, HttpService> httpServices() {
        return Map.of();
    }

    /** Returns WebSocket listeners by path pattern. They authenticate the client by its first frame. */
    default Map<String, Supplier<WsListener>> webSockets() {
        return Map.of();
    }
}
