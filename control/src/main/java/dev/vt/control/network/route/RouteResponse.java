package dev.vt.control.network.route;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.resource.AggregateRow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A route in the API. */
@Ref("Route")
record RouteResponse(
        @JsonUnwrapped AggregateRow row,

        @OneOf({
            RouteDefinition.TLS,
            RouteDefinition.RAW,
            RouteDefinition.HTTP,
            RouteDefinition.HTTP_ALIAS,
            RouteDefinition.UDP
        })
        String kind,

        @Nullable String hostname,
        int listenPort,
        @Nullable String pathPrefix,
        HttpOptions.@Nullable Shown options,
        RouteDefinition.Target target,
        @OneOf({"off", "v2"}) String proxyProtocol,
        boolean backendExpectsProxyProtocol,
        List<String> proxyTlvs,
        @OneOf({"off", "also", "required"}) String ipv4,
        boolean allowNoSni,
        @OneOf({"round_robin", "least_connections"}) String balance,
        @Range(min = 0) int maxConnections,
        boolean terminateOnDelete,

        @OneOf({RouteDefinition.MANIFEST, RouteDefinition.API})
        String managedBy,

        @Doc("Only for kind http: https://host[:port][/prefix].") @Nullable
        String url,

        Route.@Nullable Verification verification) {
    static RouteResponse of(Route route) {
        RouteDefinition definition = route.definition();
        HttpOptions options = definition.options();
        return new RouteResponse(
                route.row(),
                definition.kind(),
                definition.hostname(),
                definition.listenPort(),
                definition.pathPrefix(),
                options == null ? null : options.shown(),
                definition.target(),
                definition.proxyProtocol(),
                definition.backendExpectsProxyProtocol(),
                definition.proxyTlvs(),
                definition.ipv4(),
                definition.allowNoSni(),
                definition.balance(),
                definition.maxConnections(),
                definition.terminateOnDelete(),
                definition.managedBy(),
                definition.url(),
                route.verification());
    }
}
