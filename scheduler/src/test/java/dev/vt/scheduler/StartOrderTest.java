package dev.vt.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.scheduler.view.InstanceStatus;
import dev.vt.scheduler.view.Reasons;
import dev.vt.scheduler.view.RestartPolicy;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StartOrderTest {
    private final World world = new World();
    private final World.Group db = world.group("env_1", "db");
    private final World.Group web = world.group("env_1", "web");

    StartOrderTest() {
        world.node("node_a", 8_192);
        web.dependsOn = List.of("db");
    }

    @Test
    void aProcessStartsWhenItsDependencyIsReady() {
        Plan plan = world.pass();

        assertThat(world.running(web)).isEmpty();
        assertThat(plan.gaps()).anySatisfy(gap -> {
            assertThat(gap.reason()).isEqualTo(Reasons.WAITING_FOR_DEPENDENCY);
            assertThat(gap.detail()).isEqualTo("starts when db is ready");
        });
        world.obey();
        world.pass();
        assertThat(world.running(web)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOldInstanceRunsUntilAOneShotDependencyHasCompleted(boolean withVolume) {
        if (withVolume) {
            web.volumes = List.of("vol_1");
            world.volumeHomes.put("vol_1", "node_a");
        }
        web.rollout(0, 1);
        world.converge();
        World.Instance old = world.running(web).getFirst();

        db.restart = RestartPolicy.NEVER;
        world.release(db, "v2");
        world.release(web, "v2");
        world.converge();
        assertThat(world.running(web)).containsExactly(old);

        world.report(world.running(db).getFirst(), InstanceStatus.STOPPED, null);
        world.converge();
        assertThat(world.running(web)).hasSize(1).doesNotContain(old);
    }

    @Test
    void scalingDoesNotWaitForADependencyThatIsDown() {
        world.converge();
        world.report(world.running(db).getFirst(), InstanceStatus.FAILED, "exited");

        world.scale(web, 2);
        world.pass();

        assertThat(world.running(web)).hasSize(2);
    }

    @Test
    void aDependencyWithoutReplicasIsNotAwaited() {
        world.scale(db, 0);
        world.pass();

        assertThat(world.running(web)).hasSize(1);
    }
}
