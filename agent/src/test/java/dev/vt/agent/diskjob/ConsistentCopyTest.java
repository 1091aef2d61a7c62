package dev.vt.agent.diskjob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.agent.pool.Pool;
import dev.vt.agent.pool.PoolException;
import dev.vt.runtime.channel.GuestChannel;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests copies on a pool without reflinks while the VM changes its state. */
class ConsistentCopyTest {
    private enum Vm {
        OFF,
        CHANGING,
        RUNNING
    }

    private final List<String> steps = new ArrayList<>();
    private Vm vm = Vm.OFF;
    /** The state that follows {@code CHANGING}, once the copy has seen that state three times. */
    private Vm next = Vm.RUNNING;

    private int polls;
    private boolean cancelled;

    @Test
    void waitsForBootAndThenPauses() throws Exception {
        vm = Vm.CHANGING;
        assertThat(copy(() -> {}).pauseMs()).isNotNull();
        assertThat(steps).containsExactly("pause", "copy", "resume");
    }

    @Test
    void waitsForStopAndThenCopiesWithoutPause() throws Exception {
        vm = Vm.CHANGING;
        next = Vm.OFF;
        assertThat(copy(() -> {}).pauseMs()).isNull();
        assertThat(steps).containsExactly("copy");
    }

    @Test
    void repeatsCopyIfVmStartsMeanwhile() throws Exception {
        assertThat(copy(() -> vm = Vm.RUNNING).isSuccess()).isTrue();
        assertThat(steps).containsExactly("copy", "undo", "pause", "copy", "resume");
    }

    @Test
    void repeatsCopyIfVmStopsMeanwhile() throws Exception {
        vm = Vm.RUNNING;
        assertThat(copy(() -> vm = Vm.OFF).isSuccess()).isTrue();
        assertThat(steps).containsExactly("pause", "copy", "resume", "undo", "copy");
    }

    @Test
    void failsAfterFiveAttempts() {
        assertThatThrownBy(() -> copy(() -> vm = vm == Vm.OFF ? Vm.RUNNING : Vm.OFF))
                .isInstanceOfSatisfying(
                        PoolException.class, e -> assertThat(e.problem()).isEqualTo(PoolException.Problem.BUSY));
        assertThat(steps).filteredOn("undo"::equals).hasSize(5);
    }

    @Test
    void cancellationEndsTheWait() {
        vm = Vm.CHANGING;
        cancelled = true;
        assertThatThrownBy(() -> copy(() -> {}))
                .isInstanceOfSatisfying(
                        PoolException.class, e -> assertThat(e.problem()).isEqualTo(PoolException.Problem.CANCELLED));
        assertThat(steps).isEmpty();
    }

    private JobResult copy(Runnable meanwhile) throws InterruptedException {
        Pool pool = (Pool) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Pool.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "pausesWriters" -> true;
                    case "isFree" -> vm == Vm.OFF;
                    default -> throw new UnsupportedOperationException(method.getName());
                });
        return new ConsistentCopy(pool, new Guests(), "vol_1", "uuid", ConsistentCopy.MAX_PAUSE, () -> cancelled)
                .run(
                        "inst_1",
                        () -> {
                            steps.add("copy");
                            meanwhile.run();
                            return 1;
                        },
                        () -> steps.add("undo"));
    }

    private final class Guests implements GuestAccess {
        @Override
        public Optional<GuestChannel> channel(String instanceId) {
            return Optional.empty();
        }

        @Override
        public List<String> holders(String volumeId) {
            return List.of("inst_1");
        }

        @Override
        public boolean isBusy(String instanceId) {
            if (vm == Vm.CHANGING && ++polls == 3) {
                vm = next;
            }
            return vm == Vm.CHANGING;
        }

        @Override
        public Optional<Pause> pause(String instanceId, Duration limit) {
            if (vm != Vm.RUNNING) {
                return Optional.empty();
            }
            steps.add("pause");
            return Optional.of(() -> {
                steps.add("resume");
                return vm == Vm.RUNNING;
            });
        }
    }
}
