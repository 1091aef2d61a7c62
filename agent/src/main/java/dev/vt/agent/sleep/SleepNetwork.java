package dev.vt.agent.sleep;

import dev.vt.api.node.SleepStatus;
import dev.vt.api.node.WorkloadSpec;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Observes and holds the connections to instances that may sleep. Thread-safe, but calls for one instance must not overlap. */
public interface SleepNetwork extends AutoCloseable {
    /** For simulated VMs, which have no network devices. */
    SleepNetwork NONE = new SleepNetwork() {
        @Override
        public Traffic traffic(String instanceId) {
            return new Traffic(false, 0);
        }

        @Override
        public void hold(WorkloadSpec instance, Consumer<SleepStatus.Cause> onConnection) {}

        @Override
        public void release(String instanceId) {}

        @Override
        public void forget(String instanceId) {}

        @Override
        public void close() {}
    };

    /**
     * The traffic of an instance.
     *
     * @param accepted whether it has accepted a connection since the previous reading
     * @param bytes the total that it has sent and received
     */
    record Traffic(boolean accepted, long bytes) {}

    Traffic traffic(String instanceId) throws IOException;

    /**
     * Holds back new connections to an instance. Its own connections continue to work. Idempotent.
     *
     * @param onConnection called for each packet that is held; must not block
     */
    void hold(WorkloadSpec instance, Consumer<SleepStatus.Cause> onConnection) throws IOException;

    /** Ends a {@link #hold}, if there is one, and delivers the held packets. */
    void release(String instanceId);

    /** Like {@link #release}, and stops observing the instance. */
    void forget(String instanceId);

    /** Restores the routes of holds that another program has deleted, and returns their descriptions. */
    default List<String> repair() {
        return List.of();
    }

    @Override
    void close();
}
