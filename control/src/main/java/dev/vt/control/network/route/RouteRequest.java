package dev.vt.control.network.route;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.AnyOf;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Immutable;
import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.network.route.RouteDefinition.Target;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The body of a request that creates or updates a route. A null setting selects the default on creation, and is unchanged by an update. */
sealed interface RouteRequest extends RequestReader.Rules {
    String MAX_CONNECTIONS_DOC =
            "The limit of open connections on each edge. 0 selects the cluster's limit for a route.";
    String TERMINATE_DOC = "Whether deleting the route closes its open connections.";
    String PORT_DOC = "The number or the name of a declared port.";
    String VM_DOC =
            "A standalone VM instead of target.process_type. Only operators can route to a VM, and target.port must be a number.";
    String RECREATE = "create another route";

    /** Creates a route. */
    record Create(
            @OneOf({
                RouteDefinition.TLS,
                RouteDefinition.RAW,
                RouteDefinition.HTTP,
                RouteDefinition.HTTP_ALIAS,
                RouteDefinition.UDP
            })
            @Nullable
            String kind,

            NewTarget target,
            @Doc(VM_DOC) @Schema.Id("vm") @Nullable String targetVmId,
            @Nullable String hostname,
            @Range(min = 1, max = 65_535) @Nullable Integer listenPort,

            @Doc("Only for kind http, for example /api. Omit it to match every path.") @Nullable
            String pathPrefix,

            @OneOf({"off", "v2"}) @Nullable String proxyProtocol,
            @Nullable Boolean backendExpectsProxyProtocol,
            @OneOf({"off", "also", "required"}) @Nullable String ipv4,
            @Nullable Boolean allowNoSni,

            @OneOf({"round_robin", "least_connections"}) @Nullable
            String balance,

            @Doc(MAX_CONNECTIONS_DOC) @Range(min = 0, max = RouteDefinition.MAX_CONNECTIONS) @Nullable
            Integer maxConnections,

            @Doc(TERMINATE_DOC) @Nullable Boolean terminateOnDelete,
            @Nullable List<@OneOf({"authority", "unique_id", "route_id", "crc32c"}) String> proxyTlvs,
            HttpOptions.@Nullable Change options)
            implements RouteRequest {
        String normalKind() {
            return RouteDefinition.HTTP_ALIAS.equals(kind)
                    ? RouteDefinition.HTTP
                    : Objects.requireNonNullElse(kind, RouteDefinition.TLS);
        }

        @Override
        public void check(Checks checks) {
            RouteRequest.super.check(checks);
            boolean udp = RouteDefinition.UDP.equals(kind);
            boolean raw = udp || RouteDefinition.RAW.equals(kind);
            checks.that(hostname != null || raw, "/hostname", "is required unless kind is tcp_raw or udp")
                    .that(hostname == null || !udp, "/hostname", "does not apply to udp routes")
                    .that(listenPort != null || !raw, "/listen_port", "is required for " + kind);
            checks.that(
                    (target.processType() == null) != (targetVmId == null),
                    "/target/process_type",
                    "is required, unless target_vm_id is given instead");
            HttpRouteChecks.check(checks, normalKind().equals(RouteDefinition.HTTP), this);
        }
    }

    /** Updates a route. */
    record Update(
            @Immutable(RECREATE) @Nullable String kind,
            @Immutable(RECREATE) @Nullable String hostname,
            @Immutable(RECREATE) @Nullable Integer listenPort,
            @Immutable(RECREATE) @Nullable String pathPrefix,
            @Nullable TargetChange target,
            @Doc(VM_DOC) @Schema.Id("vm") @Nullable String targetVmId,
            @OneOf({"off", "v2"}) @Nullable String proxyProtocol,
            @Nullable Boolean backendExpectsProxyProtocol,
            @OneOf({"off", "also", "required"}) @Nullable String ipv4,
            @Nullable Boolean allowNoSni,

            @OneOf({"round_robin", "least_connections"}) @Nullable
            String balance,

            @Doc(MAX_CONNECTIONS_DOC) @Range(min = 0, max = RouteDefinition.MAX_CONNECTIONS) @Nullable
            Integer maxConnections,

            @Doc(TERMINATE_DOC) @Nullable Boolean terminateOnDelete,
            @Nullable List<@OneOf({"authority", "unique_id", "route_id", "crc32c"}) String> proxyTlvs,
            HttpOptions.@Nullable Change options)
            implements RouteRequest {}

    /** The target of a new route. */
    record NewTarget(
            @Nullable String processType,

            @Doc(PORT_DOC) @AnyOf({"integer", "string"}) JsonNode port) {}

    /** The parts of a target that change. */
    record TargetChange(
            @Nullable String processType,

            @Doc(PORT_DOC) @AnyOf({"integer", "string"}) @Nullable
            JsonNode port) {}

    @Nullable
    String pathPrefix();

    @Nullable
    String proxyProtocol();

    @Nullable
    Boolean backendExpectsProxyProtocol();

    @Nullable
    List<String> proxyTlvs();

    @Nullable
    String ipv4();

    @Nullable
    Boolean allowNoSni();

    @Nullable
    String balance();

    @Nullable
    Integer maxConnections();

    @Nullable
    Boolean terminateOnDelete();

    HttpOptions.@Nullable Change options();

    @Override
    default void check(Checks checks) {
        List<String> tlvs = proxyTlvs();
        checks.that(
                tlvs == null || tlvs.stream().distinct().count() == tlvs.size(),
                "/proxy_tlvs",
                "must not contain duplicates");
    }

    /** Returns {@code base} with the given target and with the settings that this request contains. */
    default RouteDefinition applyTo(RouteDefinition base, Target target) {
        HttpOptions.Change options = options();
        return new RouteDefinition(
                base.kind(),
                base.hostname(),
                base.listenPort(),
                target,
                Objects.requireNonNullElse(proxyProtocol(), base.proxyProtocol()),
                Objects.requireNonNullElse(backendExpectsProxyProtocol(), base.backendExpectsProxyProtocol()),
                Objects.requireNonNullElse(proxyTlvs(), base.proxyTlvs()),
                Objects.requireNonNullElse(ipv4(), base.ipv4()),
                Objects.requireNonNullElse(allowNoSni(), base.allowNoSni()),
                Objects.requireNonNullElse(balance(), base.balance()),
                Objects.requireNonNullElse(maxConnections(), base.maxConnections()),
                Objects.requireNonNullElse(terminateOnDelete(), base.terminateOnDelete()),
                base.managedBy(),
                base.pathPrefix(),
                options == null ? base.options() : options.applyTo(base.optionsOrNone()));
    }
}
