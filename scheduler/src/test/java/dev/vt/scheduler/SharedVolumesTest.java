package dev.vt.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.kernel.SharedVolumes;
import dev.vt.scheduler.view.NodeHealth;
import dev.vt.scheduler.view.NodeState;
import dev.vt.scheduler.view.Reasons;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharedVolumesTest {
    private static final List<String> SHARES = List.of(SharedVolumes.CLIENT_CAPABILITY);

    private final World world = new World();
    private final World.Node home = world.node("node_b", 8_192);
    private final World.Group server = world.group("env_1", SharedVolumes.SERVER);
    private final World.Group web = world.group("env_1", "web").scale(2);

    SharedVolumesTest() {
        world.node("node_a", 8_192).capabilities = SHARES;
        home.capabilities = SHARES;
        web.capabilities = SHARES;
        server.volumes = List.of("vol_1");
        world.volumeHomes.put("vol_1", home.id);
    }

    private List<String> nodes() {
        return world.running(web).stream().map(instance -> instance.node).toList();
    }

    @Test
    void replicasStartAfterTheServerAndRollOnItsNode() {
        world.pass();
        assertThat(nodes()).isEmpty();
        world.converge();
        world.release(web, "v2");
        world.pass();
        assertThat(nodes()).containsExactly("node_b", "node_b", "node_b");
    }

    @Test
    void replicasFollowAMovedVolume() {
        world.converge();
        world.movingVolumes.add("vol_1");
        world.converge();
        world.movingVolumes.clear();
        world.volumeHomes.put("vol_1", "node_a");
        world.converge();
        assertThat(nodes()).containsExactly("node_a", "node_a");
    }

    @Test
    void onlyAForcedDrainStopsThem() {
        world.converge();
        home.state = NodeState.DRAINING;
        world.converge();
        assertThat(nodes()).containsExactly("node_b", "node_b");
        assertThat(world.plan().drainBlockers())
                .singleElement()
                .satisfies(blocker -> assertThat(blocker.reason()).isEqualTo(Reasons.DRAIN_BLOCKED_STATEFUL));
        home.drainForced = true;
        world.converge();
        assertThat(nodes()).isEmpty();
    }

    @Test
    void noneStartsElsewhereWhileTheNodeIsOffline() {
        world.converge();
        home.health = NodeHealth.OFFLINE;
        world.converge();
        assertThat(nodes()).isEmpty();
        home.health = NodeHealth.ONLINE;
        world.converge();
        assertThat(nodes()).containsExactly("node_b", "node_b");
    }
}
