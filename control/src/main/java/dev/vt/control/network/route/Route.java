package dev.vt.control.network.route;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.cluster.config.section.PortRange;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.control.network.route.RouteDefinition.Target;
import dev.vt.eventlog.AggregateKey;
import dev.vt.kernel.Hostname;
import dev.vt.kernel.Json;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A route as it is stored in the view.
 *
 * @param challenge the value that must appear in the DNS before the route is served; null if none is awaited
 * @param sharedIpv4 whether an L4 route uses the edges' IPv4 addresses by default. Routes from before feature level 6 do not, so that an
 *     upgrade exposes no port
 */
public record Route(
        AggregateRow row,
        RouteDefinition definition,
        @Nullable String challenge,
        boolean sharedIpv4) implements Resource {
    static final ResourceType<Route> TYPE = new ResourceType<>(
            "route",
            "rt",
            Scope.ENV,
            AggregateTable.of(
                            "routes",
                            "kind text COLLATE \"C\" NOT NULL",
                            "hostname text COLLATE \"C\"",
                            "listen_port integer NOT NULL",
                            "path_prefix text COLLATE \"C\"",
                            "options text COLLATE \"C\"",
                            "process_type text COLLATE \"C\" NOT NULL",
                            "port integer NOT NULL",
                            "vm_id text COLLATE \"C\"",
                            "proxy_protocol text COLLATE \"C\" NOT NULL",
                            "backend_expects_proxy_protocol boolean NOT NULL",
                            "proxy_tlvs text COLLATE \"C\" NOT NULL",
                            "ipv4 text COLLATE \"C\" NOT NULL",
                            "shared_ipv4 boolean NOT NULL",
                            "allow_no_sni boolean NOT NULL",
                            "balance text COLLATE \"C\" NOT NULL",
                            "max_connections integer NOT NULL",
                            "terminate_on_delete boolean NOT NULL",
                            "challenge text COLLATE \"C\"",
                            "managed_by text COLLATE \"C\" NOT NULL")
                    .indexedBy("challenge")
                    .indexedBy("env_id")
                    .indexedBy("hostname")
                    .indexedBy("vm_id"),
            Route::of,
            RouteResponse.class);

    public static Route of(ResultSet row) throws SQLException {
        String options = row.getString("options");
        return new Route(
                AggregateRow.of(row),
                new RouteDefinition(
                        row.getString("kind"),
                        row.getString("hostname"),
                        row.getInt("listen_port"),
                        new Target(row.getString("process_type"), row.getInt("port"), row.getString("vm_id")),
                        row.getString("proxy_protocol"),
                        row.getBoolean("backend_expects_proxy_protocol"),
                        Json.parse(row.getString("proxy_tlvs"))
                                .valueStream()
                                .map(JsonNode::asText)
                                .toList(),
                        row.getString("ipv4"),
                        row.getBoolean("allow_no_sni"),
                        row.getString("balance"),
                        row.getInt("max_connections"),
                        row.getBoolean("terminate_on_delete"),
                        row.getString("managed_by"),
                        row.getString("path_prefix"),
                        options == null ? null : RecordJson.read(Json.parse(options), HttpOptions.class)),
                row.getString("challenge"),
                row.getBoolean("shared_ipv4"));
    }

    /** Whether this is an L4 route that the edges serve on their own IPv4 addresses. */
    public boolean usesSharedIpv4(List<String> sharedPorts) {
        return (sharedIpv4 || !definition.ipv4().equals("off"))
                && PortRange.anyContains(sharedPorts, definition.listenPort());
    }

    /** Returns the name of the TXT record that proves control of a hostname. */
    public static String challengeName(String hostname) {
        return "_vt-challenge." + Hostname.withoutWildcard(hostname);
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    @Override
    public String name() {
        return definition.name();
    }

    @Override
    public Record response() {
        return RouteResponse.of(this);
    }

    RouteState state() {
        if (row.deleted()) {
            return new RouteState.Gone();
        }
        return challenge == null ? new RouteState.Live(definition) : new RouteState.Pending(definition, challenge);
    }

    /** Returns the DNS record that the owner of the hostname must create; null if none is awaited. */
    @Nullable
    Verification verification() {
        return challenge == null || row.deleted()
                ? null
                : new Verification("TXT", challengeName(Objects.requireNonNull(definition.hostname())), challenge);
    }

    /** A DNS record that proves control of a hostname. */
    @Ref("RouteVerification")
    @Doc("The DNS record that proves control of the hostname. Present until the record is found.")
    record Verification(@OneOf("TXT") String recordType, String recordName, String recordValue) {}
}
