package dev.vt.agent.boot;

import dev.vt.runtime.BaseSnapshot;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds base snapshots for boots and creates missing ones in the background. A boot never waits for a snapshot: it
 * boots cold and triggers the creation. Snapshots are created one at a time on their own thread; a request that arrives
 * meanwhile is dropped, and the next cold boot repeats it. Thread-safe.
 */
public final class SnapshotStarts {
    private static final Logger log = LoggerFactory.getLogger(SnapshotStarts.class);
    /** The backoff for a VM shape whose snapshot could not be created. */
    private static final Duration FAILURE_BACKOFF = Duration.ofMinutes(10);

    private static final int MAX_FAILED_SHAPES = 64;
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);
    private static final String MEMORY_OWNER = "base-snapshot ";

    private final MemoryBudget memory;
    private final AtomicLong cold = new AtomicLong();
    private final AtomicLong restored = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();

    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable Thread creator;
    private boolean closed;
    private final Map<Shape, Long> notBeforeNanos = new LinkedHashMap<>();

    private record Shape(String driver, Path kernel, int vcpus, long memoryBytes, int disks, int nics) {
        static Shape of(VmDriver driver, VmSpec spec) {
            return new Shape(
                    driver.name(),
                    spec.kernel(),
                    spec.vcpus(),
                    spec.memoryBytes(),
                    spec.disks().size(),
                    spec.nics().size());
        }
    }

    /**
     * Boot counters since the agent started.
     *
     * @param cold cold boots
     * @param restored restores from a snapshot
     * @param restoreFailures restores that fell back to a cold boot
     */
    public record Counts(long cold, long restored, long restoreFailures) {}

    public SnapshotStarts(MemoryBudget memory) {
        this.memory = memory;
    }

    /** Returns the snapshot that this VM can be restored from, or empty if it must boot cold. */
    Optional<BaseSnapshot> find(VmDriver driver, VmSpec spec) {
        try {
            return driver.baseSnapshot(spec);
        } catch (VmDriverException e) {
            log.warn("base snapshot not usable vm={} detail={}", spec.id(), e.detail(), e);
            return Optional.empty();
        }
    }

    /**
     * Like {@link #find}, but creates a missing snapshot on the caller's thread. Returns empty if that fails or
     * recently failed.
     */
    Optional<BaseSnapshot> findOrCreate(VmDriver driver, VmSpec spec) {
        Optional<BaseSnapshot> known = find(driver, spec);
        Shape shape = Shape.of(driver, spec);
        if (known.isPresent() || isBackingOff(shape)) {
            return known;
        }
        create(driver, spec, shape);
        return find(driver, spec);
    }

    private boolean isBackingOff(Shape shape) {
        lock.lock();
        try {
            Long notBefore = notBeforeNanos.get(shape);
            return closed || (notBefore != null && System.nanoTime() - notBefore < 0);
        } finally {
            lock.unlock();
        }
    }

    void restored(BaseSnapshot snapshot, String vmId) {
        restored.incrementAndGet();
        log.info("vm restored vm={} snapshot={}", vmId, snapshot.id());
    }

    /** Records a failed restore and discards the snapshot, so that it is not used again. */
    void failed(VmDriver driver, BaseSnapshot snapshot, String vmId, Exception cause) {
        failures.incrementAndGet();
        log.warn("could not restore vm, booting it cold vm={} snapshot={}", vmId, snapshot.id(), cause);
        driver.discard(snapshot);
    }

    /** Records a cold boot and, if wanted, starts creating a snapshot for the next VM of this shape. */
    void booted(VmDriver driver, VmSpec spec, boolean snapshotWanted) {
        cold.incrementAndGet();
        if (!snapshotWanted) {
            return;
        }
        Shape shape = Shape.of(driver, spec);
        lock.lock();
        try {
            if (!isBackingOff(shape) && (creator == null || !creator.isAlive())) {
                // On a virtual thread, hashing the guest's memory would delay health checks and heartbeats.
                creator = Thread.ofPlatform().daemon().name("base-snapshot").start(() -> create(driver, spec, shape));
            }
        } finally {
            lock.unlock();
        }
    }

    private void create(VmDriver driver, VmSpec spec, Shape shape) {
        long bytes = driver.selfTest().hostBytes(spec.memoryBytes());
        String owner = MEMORY_OWNER + spec.id();
        if (!memory.take(owner, bytes)) {
            log.info("not enough memory to create a base snapshot memory_bytes={}", spec.memoryBytes());
            return;
        }
        try {
            driver.takeBaseSnapshot(spec);
        } catch (VmDriverException e) {
            if (e.kind() == VmDriverException.Kind.UNSUPPORTED) {
                log.debug("driver does not support base snapshots driver={}", driver.name());
            } else {
                log.warn("could not create base snapshot detail={}", e.detail(), e);
            }
            lock.lock();
            try {
                if (notBeforeNanos.size() >= MAX_FAILED_SHAPES) {
                    notBeforeNanos.remove(notBeforeNanos.keySet().iterator().next());
                }
                notBeforeNanos.put(shape, System.nanoTime() + FAILURE_BACKOFF.toNanos());
            } finally {
                lock.unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            memory.release(owner);
        }
    }

    public Counts counts() {
        return new Counts(cold.get(), restored.get(), failures.get());
    }

    /** Cancels the creation in progress. The driver removes the partial snapshot. */
    public void close() throws InterruptedException {
        Thread running;
        lock.lock();
        try {
            closed = true;
            running = creator;
        } finally {
            lock.unlock();
        }
        if (running != null) {
            running.interrupt();
            running.join(SHUTDOWN_TIMEOUT);
        }
    }
}
