package dev.vt.agent.instance;

import dev.vt.agent.sleep.SleepNetwork;
import dev.vt.agent.testing.Await;
import dev.vt.api.node.SleepStatus;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.overlay.filter.Traffic;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Lets a test connect to simulated instances. */
final class FakeSleepNetwork implements SleepNetwork {
    static final SleepStatus.Cause EDGE = new SleepStatus.Cause(SleepStatus.Source.EDGE, "fd00::1", 8080);

    /** The instances that accept connections all the time. */
    final Set<String> busy = ConcurrentHashMap.newKeySet();

    final Map<String, Consumer<SleepStatus.Cause>> held = new ConcurrentHashMap<>();

    void connect(String instanceId) {
        Await.until("connections are held", () -> held.containsKey(instanceId));
        held.get(instanceId).accept(EDGE);
    }

    @Override
    public Traffic traffic(String instanceId) {
        return new Traffic(busy.contains(instanceId), 0);
    }

    @Override
    public void hold(WorkloadSpec instance, Consumer<SleepStatus.Cause> onConnection) {
        held.put(instance.instanceId(), onConnection);
    }

    @Override
    public void release(String instanceId) {
        held.remove(instanceId);
    }

    @Override
    public void forget(String instanceId) {
        release(instanceId);
    }

    @Override
    public void close() {}
}
