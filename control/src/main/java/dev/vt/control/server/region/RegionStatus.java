package dev.vt.control.server.region;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import java.util.List;

/** A region in the API. */
@Ref("Region")
record RegionStatus(
        String name,

        @Doc(
                "Degraded: a machine does not respond. Unreachable: all fell silent together, and may still be serving. Down: no node is online, and none is cut off.")
        State state,

        @Doc("Whether workloads that name no region start here.")
        boolean isDefault,

        int nodes,
        int nodesOnline,
        int edges,
        int edgesConnected,
        int servers,
        int voters,
        boolean hasLeader,

        @Doc("The instances that should be running on its nodes, including fallback copies.")
        int instances,

        @Doc("How many of its replicas are assigned to other regions.")
        int displaced,

        @Doc("The addresses of its active edges, for DNS records.")
        List<String> addresses,

        @Doc("To each other region that its nodes reach.") List<RoundTrip> roundTrips) {
    enum State {
        HEALTHY,
        DEGRADED,
        UNREACHABLE,
        DOWN
    }

    @Ref("RegionRoundTrip")
    record RoundTrip(String region, long millis) {}

    /** Replicas of one process that run in a fallback region. */
    @Ref("DisplacedReplicas")
    record Displaced(
            String envId,
            @Doc("As app/environment.") String env,
            String processType,
            String from,
            String to,
            int count,
            int ready) {}

    @Ref("Regions")
    record All(
            @Doc("Empty in a cluster without regions.") List<RegionStatus> items,
            List<Displaced> displaced,

            @Doc("The names of the machines that have no region, if others have one.")
            List<String> unassigned) {}
}
