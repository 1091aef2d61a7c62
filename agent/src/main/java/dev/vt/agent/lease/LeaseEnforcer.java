package dev.vt.agent.lease;

import dev.vt.agent.boot.BootException;
import dev.vt.agent.boot.BootOutcome;
import dev.vt.agent.boot.BootResources;
import dev.vt.agent.state.StateFiles;
import dev.vt.kernel.Json;
import dev.vt.kernel.lease.LeaseJson;
import dev.vt.kernel.lease.LeaseTerms;
import dev.vt.kernel.lease.NodeLease;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDrivers;
import dev.vt.runtime.VmState;
import dev.vt.runtime.host.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the node's lease and applies it to the VMs: through the guard, and as their start gate. Thread-safe. */
public final class LeaseEnforcer implements BootResources.StartGate {
    private static final Logger log = LoggerFactory.getLogger(LeaseEnforcer.class);
    private static final String VM_PREFIX = "vm_";

    private final Path file;
    private final VmGuard guard;
    private final VmDrivers drivers;
    private final String hostBootId;

    /** Its terms are those in {@link #file}. */
    private NodeLease lease;

    /** Whether the saved terms are unreadable, so that any VM may be highly available until a server says which. */
    private boolean termsLost;

    private boolean wasValid = true;
    private boolean saveFailed;

    /** @param guardCgroup creates the guard's cgroup and returns its {@code cgroup.procs} files */
    public LeaseEnforcer(
            Path dataDir, Path runDir, VmDrivers drivers, String hostBootId, Supplier<List<Path>> guardCgroup) {
        this.file = dataDir.resolve("lease.json");
        this.guard = new VmGuard(runDir.resolve("guard"), hostBootId, guardCgroup);
        this.drivers = drivers;
        this.hostBootId = hostBootId;
        Optional<SavedLease> found = load(file);
        this.termsLost = found.isEmpty() && Files.exists(file);
        this.lease = found.map(last -> last.resume(guard, hostBootId))
                .orElseGet(() -> new NodeLease(LeaseTerms.NONE, NodeLease.EXPIRED));
    }

    private static Optional<SavedLease> load(Path file) {
        try {
            return Files.exists(file)
                    ? Optional.of(LeaseJson.read(Files.readAllBytes(file), SavedLease.class))
                    : Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            log.error("the saved lease is unreadable, no vm starts until the leader grants a new one", e);
            return Optional.empty();
        }
    }

    /** The guard learns of the VM's process before the lease is checked, so a pause between the two does no harm. */
    @Override
    public void admit(String id) throws InterruptedException {
        if (!id.startsWith(VM_PREFIX)) {
            return;
        }
        synchronized (this) {
            if (lease.guards(id) && enforce().isEmpty()) {
                throw new BootException("driver_start_failed", "guard", null);
            }
            if (termsLost || !lease.mayStart(id, BootClock.millis())) {
                throw new BootException(
                        BootOutcome.LEASE_EXPIRED,
                        "waiting for the leader to confirm that the VM runs nowhere else",
                        null);
            }
        }
    }

    synchronized LeaseTerms terms() {
        return lease.terms();
    }

    /** Returns the version of the terms for the next request; empty if they could not be enforced. */
    synchronized OptionalInt enforce() throws InterruptedException {
        LeaseTerms terms = lease.terms();
        try {
            // A node that has never had a lease has no guard.
            if (!termsLost && (terms.version() != 0 || Files.exists(file))) {
                guard.enforce(terms.version(), lease.deadline(), guardedProcesses());
            }
            return OptionalInt.of(terms.version());
        } catch (IOException e) {
            log.error("could not enforce the lease, so it is not renewed", e);
            return OptionalInt.empty();
        }
    }

    private Map<String, ProcessIdentity> guardedProcesses() {
        Map<String, ProcessIdentity> processes = new TreeMap<>();
        if (lease.terms().expires()) {
            guarded().forEach(vmId -> drivers.process(vmId).ifPresent(process -> processes.put(vmId, process)));
        }
        return processes;
    }

    private List<String> guarded() {
        return lease.terms().vms().keySet().stream().filter(lease::guards).toList();
    }

    synchronized void onGrant(LeaseTerms granted, int askedUnder, long sentAt) throws InterruptedException {
        long now = BootClock.millis();
        NodeLease next = new NodeLease(lease.terms(), lease.deadline());
        next.onGrant(granted, askedUnder, sentAt, now);
        if (!next.terms().equals(lease.terms()) && save(next)) {
            lease = next;
        } else if (next.terms().equals(granted)) {
            // The servers allow for the current terms until new ones are confirmed, so a full disk kills no VM.
            lease.onGrant(lease.terms(), askedUnder, sentAt, now);
        }
        // A grant without the VMs of the lost terms is safe too: the leader withholds it while a stale run is possible.
        termsLost &= !lease.terms().equals(granted);
        enforce();
    }

    private boolean save(NodeLease next) {
        LeaseTerms terms = next.terms();
        try {
            StateFiles.write(file, Json.bytes(new SavedLease(terms, hostBootId, next.deadline())));
        } catch (StateFiles.StateException e) {
            if (!saveFailed) {
                log.error("could not save new lease terms, retaining the current ones", e);
            }
            saveFailed = true;
            return false;
        }
        saveFailed = false;
        log.info(
                "lease terms saved version={} vms={} witnesses={} kill_after_ms={}",
                terms.version(),
                terms.vms(),
                terms.witnesses().size(),
                terms.killAfterMs());
        return true;
    }

    synchronized void onAnswer(String witnessId, long sentAt) throws InterruptedException {
        long before = lease.deadline();
        lease.onAnswer(witnessId, sentAt, BootClock.millis());
        if (lease.deadline() != before) {
            enforce();
        }
    }

    /** Kills the guarded VMs if the lease has expired. This covers drivers without a process for the guard to kill. */
    void killIfExpired() {
        for (String vmId : expiredVms()) {
            drivers.process(vmId).ifPresentOrElse(ProcessIdentity::kill, () -> killThroughDriver(vmId));
        }
    }

    private void killThroughDriver(String vmId) {
        try {
            VmDriver driver = drivers.of(vmId, Optional.empty());
            VmState.Phase phase = driver.state(vmId).phase();
            if (phase == VmState.Phase.RUNNING || phase == VmState.Phase.PAUSED) {
                driver.kill(vmId);
            }
        } catch (VmDriverException e) {
            log.error("could not kill a vm whose lease has expired vm={}", vmId, e);
        }
    }

    private synchronized List<String> expiredVms() {
        boolean valid = lease.isValid(BootClock.millis()) || lease.terms().vms().isEmpty();
        if (valid && !wasValid) {
            log.info("lease granted again, highly available vms may start");
        } else if (!valid && wasValid) {
            log.warn(
                    "lease expired, highly available vms may not run vms={}",
                    lease.terms().vms());
        }
        wasValid = valid;
        return valid ? List.of() : guarded();
    }
}
