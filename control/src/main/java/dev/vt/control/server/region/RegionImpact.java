package dev.vt.control.server.region;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the loss of a whole region would stop. */
@Ref("RegionImpact")
record RegionImpact(
        String region,
        ControlPlane controlPlane,
        List<Process> processes,

        @Doc("They are unavailable until the region returns, or until they are restored from a backup.")
        List<Named> volumes,

        List<Database> databases,

        @Doc("No VM leaves its region automatically, even if it is highly available.")
        List<Named> vms,

        List<Named> edges,
        @Doc("The active edges in other regions.") int edgesLeft) {
    /** Without a control plane, nothing falls back or fails over. */
    @Ref("RegionImpactControlPlane")
    record ControlPlane(
            @Doc("In direct mode, all servers.") int voters,
            int votersLost,

            @Doc("Whether enough responding voters are left.")
            boolean survives) {}

    enum Outcome {
        /** Nothing of it is left. */
        STOPS,
        /** It continues with fewer replicas, or without its standby. */
        REDUCED,
        /** Another region takes over. */
        FAILS_OVER
    }

    @Ref("RegionImpactProcess")
    record Process(
            String envId,
            @Doc("As app/environment.") String env,
            String processType,
            int instances,

            @Doc("Its instances in other regions that respond.")
            int elsewhere,

            Outcome outcome,

            @Doc("The first available fallback region. Its free capacity is not checked.") @Nullable
            String fallback) {}

    @Ref("RegionImpactDatabase")
    record Database(String id, String name, Outcome outcome) {}

    @Ref("RegionImpactResource")
    record Named(String id, String name) {}
}
