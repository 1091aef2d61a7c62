package dev.vt.runtime.qemu;

import static dev.vt.runtime.qemu.Accelerator.KVM;
import static dev.vt.runtime.qemu.Accelerator.TCG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.runtime.qemu.AcceleratorRace.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class AcceleratorRaceTest {
    private static final Duration LONG = Duration.ofHours(1);
    private static final Optional<String> BOOTED = Optional.empty();

    private final CountDownLatch never = new CountDownLatch(1);
    private final List<Accelerator> cancelled = new CopyOnWriteArrayList<>();

    private Optional<String> bootAfter(CountDownLatch event, Accelerator accelerator) {
        try {
            event.await();
            return BOOTED;
        } catch (InterruptedException e) {
            cancelled.add(accelerator);
            return Optional.of("interrupted");
        }
    }

    @Test
    void aFastHostStartsNoEmulatedGuest() throws Exception {
        Outcome outcome = new AcceleratorRace(each -> each == KVM ? BOOTED : bootAfter(never, each)).run(LONG, true);
        assertThat(outcome).isEqualTo(new Outcome(Optional.of(KVM), "", ""));
        assertThat(cancelled).isEmpty();
    }

    @Test
    void slowKvmWinsOverSlowerEmulation() throws Exception {
        CountDownLatch emulating = new CountDownLatch(1);
        AcceleratorRace race = new AcceleratorRace(each -> {
            if (each == TCG) {
                emulating.countDown();
            }
            return bootAfter(each == KVM ? emulating : never, each);
        });
        assertThat(race.run(Duration.ZERO, true)).isEqualTo(new Outcome(Optional.of(KVM), "", ""));
        assertThat(cancelled).containsExactly(TCG);
    }

    @Test
    void emulationWinsOverKvmThatHangs() throws Exception {
        Outcome outcome =
                new AcceleratorRace(each -> each == TCG ? BOOTED : bootAfter(never, each)).run(Duration.ZERO, true);
        assertThat(outcome.winner()).contains(TCG);
        assertThat(outcome.kvmFailure()).startsWith("no guest ran on kvm");
        assertThat(cancelled).containsExactly(KVM);
    }

    @Test
    void emulationThatIsNotAllowedOnlyEndsTheWaitForKvm() throws Exception {
        Outcome outcome =
                new AcceleratorRace(each -> each == TCG ? BOOTED : bootAfter(never, each)).run(Duration.ZERO, false);
        assertThat(outcome.winner()).isEmpty();
        assertThat(outcome.kvmFailure()).startsWith("no guest ran on kvm");
        assertThat(new AcceleratorRace(each -> each == KVM ? Optional.of("missing") : bootAfter(never, each))
                        .run(LONG, false))
                .isEqualTo(new Outcome(Optional.empty(), "missing", ""));
        assertThat(cancelled).containsExactly(KVM);
    }

    @Test
    void failuresEndTheHeadStartAndAreReported() throws Exception {
        assertThat(new AcceleratorRace(each -> each == TCG ? BOOTED : Optional.of("missing")).run(LONG, true))
                .isEqualTo(new Outcome(Optional.of(TCG), "missing", ""));
        assertThat(new AcceleratorRace(each -> Optional.of(each.word())).run(LONG, true))
                .isEqualTo(new Outcome(Optional.empty(), "kvm", "tcg"));
    }
}
