package dev.vt.control.alerts.alert;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.eventlog.Owner;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Who reads an alert and owns a channel. Each audience has the same endpoints, under its own path. */
public enum Audience {
    ORG("/v1/orgs/{org_id}/", "", "an org", Access.org("events:read"), Access.org("orgs:admin")),
    OPERATORS(
            "/v1/cluster/",
            "cluster_",
            "the cluster",
            Access.operator("cluster:read"),
            Access.operator("cluster:admin"));

    private final String pathPrefix;
    private final String operationPrefix;
    private final String label;

    @SuppressWarnings("ImmutableEnumChecker") // a record of strings
    private final Access read;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Access write;

    Audience(String pathPrefix, String operationPrefix, String label, Access read, Access write) {
        this.pathPrefix = pathPrefix;
        this.operationPrefix = operationPrefix;
        this.label = label;
        this.read = read;
        this.write = write;
    }

    public static List<Endpoint> endpoints(Function<Audience, List<Endpoint>> ofOne) {
        return Stream.of(values()).map(ofOne).flatMap(List::stream).toList();
    }

    public String path(String rest) {
        return pathPrefix + rest;
    }

    public String operation(String name) {
        return operationPrefix + name;
    }

    /** Returns the words for the summary of an endpoint. */
    public String label() {
        return label;
    }

    public Access read() {
        return read;
    }

    public Access write() {
        return write;
    }

    public Owner owner(Call call) {
        return this == ORG ? Owner.org(call.org().orgId()) : Owner.NONE;
    }

    /** Returns the rows of a view that belong to the caller's audience. */
    public ListQuery rows(Call call, ResourceType<?> type) {
        String table = type.table().name();
        return this == ORG
                ? ListQuery.of(table).in(call.org())
                : ListQuery.of("(SELECT * FROM " + table + " WHERE org_id IS NULL) AS of_cluster");
    }

    /** Returns a resource of the caller's audience, even if it was deleted. */
    public <R extends Resource> Optional<R> find(Call call, ResourceQueries<R> queries, String id) {
        return this == ORG ? queries.find(call.org(), id) : queries.findInCluster(id);
    }
}
