package dev.vt.runtime.qemu;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * QEMU stops a guest whose write finds the host's disk full, and keeps the write (qemu(1), {@code werror=enospc}). A virtual thread has it
 * try again each second, until there is room or the VM has ended (ADR 169).
 */
final class FullDiskWait {
    private static final Logger log = LoggerFactory.getLogger(FullDiskWait.class);
    private static final Duration AGAIN = Duration.ofSeconds(1);

    private final QemuVm vm;
    /** Errors since the thread began; zero while there is no thread. */
    private final AtomicInteger errors = new AtomicInteger();

    FullDiskWait(QemuVm vm) {
        this.vm = vm;
    }

    /** QEMU has told of a read or write that failed. Does not block. */
    void onDiskError() {
        if (errors.getAndIncrement() == 0) {
            Thread.ofVirtual().name("vm-disk-error " + vm.spec().id()).start(this::run);
        }
    }

    private void run() {
        boolean waited = false;
        try {
            while (vm.isMonitored()) {
                int seen = errors.get();
                Thread.sleep(AGAIN);
                if (stillWaits()) {
                    if (!waited) {
                        log.warn(
                                "vm waits for room on the host's disk vm={}",
                                vm.spec().id());
                    }
                    waited = true;
                } else if (errors.compareAndSet(seen, 0)) {
                    ended(waited);
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean stillWaits() {
        try {
            return vm.retryWrites();
        } catch (IOException e) {
            log.debug("the VMM did not answer vm={}", vm.spec().id(), e);
            return true;
        }
    }

    private void ended(boolean waited) {
        if (waited) {
            log.info("vm has room again vm={}", vm.spec().id());
        } else {
            log.warn("a disk failed a guest's read or write vm={}", vm.spec().id());
        }
    }
}
