package dev.vt.runtime.qemu;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.Migration;
import dev.vt.runtime.Timeouts;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmState.Phase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sending side of a live migration, using QEMU's procedure for non-shared storage. The disks are mirrored to the
 * target while the guest runs, and then its memory is sent. Before the last pages the guest is paused and the
 * synchronized mirrors are completed.
 */
final class MigrationSource {
    private static final Logger log = LoggerFactory.getLogger(MigrationSource.class);
    /** The guest is paused during this wait, so a target that has lost power must not take long to give up on. */
    private static final Duration CONFIRMATION = Duration.ofSeconds(60);

    private static final int POLL_MS = 5;
    /**
     * The downtime limit. QEMU switches over as soon as it estimates that the remaining pages fit into it. For a guest
     * that dirties memory faster than it is sent, the limit grows with each pass, up to QEMU's default.
     */
    private static final int INITIAL_DOWNTIME_MS = 30;

    private static final int MAX_DOWNTIME_MS = 300;
    private static final String MIRROR = "mirror-";
    /** This capability is enabled for the whole migration, so it also marks an abandoned one. */
    private static final String PAUSE = "pause-before-switchover";

    private final QemuVm vm;

    MigrationSource(QemuVm vm) {
        this.vm = vm;
    }

    /**
     * Cleans up a migration abandoned by a crashed agent. Otherwise the guest could stay paused before the switchover
     * forever, and could not be migrated or saved again. The guest resumes, unless the migration had completed, in
     * which case it stays paused.
     */
    void endAbandoned() throws IOException {
        boolean left = false;
        for (JsonNode capability : vm.execute("query-migrate-capabilities", Json.object())) {
            left |= capability.path("capability").asText().equals(PAUSE)
                    && capability.path("state").asBoolean();
        }
        if (!left) {
            return;
        }
        String status = status();
        log.info(
                "vm was migrating when its driver exited vm={} migration={}",
                vm.spec().id(),
                status);
        if (status.equals("completed")) {
            prepare(false);
        } else {
            Uninterruptible.run(this::undo);
        }
    }

    /** Migrates the VM. It is left paused on success and running on failure. */
    Migration send(GuestMachine guest, MigrationTunnel tunnel) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        try {
            tunnel.sendMessage(guest.toJson());
            MigrationTarget.require(tunnel.await(Timeouts.VMM), "ready");
            tunnel.offer(MigrationTunnel.Service.DISKS);
            tunnel.offer(MigrationTunnel.Service.MEMORY);
            prepare(true);
            mirrorDisks(tunnel);
            vm.execute("migrate", Json.object().put("uri", "unix:" + MigrationTunnel.Service.MEMORY.socket()));
            awaitMigration("pre-switchover", tunnel);
            vm.becomes(Phase.PAUSED);
            endMirrors(false);
            vm.execute("migrate-continue", Json.object().put("state", "pre-switchover"));
            JsonNode done = awaitMigration("completed", tunnel);
            long sent = System.nanoTime();
            MigrationTarget.require(tunnel.await(CONFIRMATION), "taken");
            long end = System.nanoTime();
            Duration pause = Duration.ofMillis(done.path("downtime").asLong()).plusNanos(end - sent);
            prepare(false);
            log.info("vm sent vm={} bytes={} pause_ms={}", vm.spec().id(), tunnel.sent(), pause.toMillis());
            return new Migration(tunnel.sent(), Duration.ofNanos(end - begin), pause);
        } catch (IOException | InterruptedException e) {
            // While its mirrors are connected, QEMU waits for a target that may no longer answer.
            tunnel.close();
            Uninterruptible.run(this::undo);
            throw e;
        }
    }

    /** @param on false to restore the default settings for later snapshots */
    private void prepare(boolean on) throws IOException {
        if (vm.phase() == Phase.STOPPED) {
            return;
        }
        ObjectNode capabilities = Json.object();
        for (String name : List.of(PAUSE, "auto-converge")) {
            capabilities
                    .withArray("capabilities")
                    .addObject()
                    .put("capability", name)
                    .put("state", on);
        }
        vm.execute("migrate-set-capabilities", capabilities);
        vm.execute("migrate-set-parameters", Json.object().put("max-bandwidth", 1L << 40));
        setDowntimeLimit(on ? INITIAL_DOWNTIME_MS : MAX_DOWNTIME_MS);
    }

    private void setDowntimeLimit(long millis) throws IOException {
        vm.execute("migrate-set-parameters", Json.object().put("downtime-limit", millis));
    }

    private void mirrorDisks(MigrationTunnel tunnel) throws IOException, InterruptedException {
        endMirrors(true); // left by an attempt that could not clean up
        int mirrors = 0;
        for (int i = 0; i < vm.spec().disks().size(); i++) {
            VmSpec.Disk disk = vm.spec().disks().get(i);
            if (disk.readOnly()) {
                continue;
            }
            String node = QemuCommand.diskNode(i);
            String mirror = MIRROR + node;
            ObjectNode target = Json.object();
            target.put("driver", "nbd").put("node-name", mirror).put("export", node);
            target.putObject("server").put("type", "unix").put("path", MigrationTunnel.Service.DISKS.socket());
            vm.execute("blockdev-add", target);
            ObjectNode job = Json.object();
            job.put("job-id", mirror).put("device", node).put("target", mirror).put("sync", "full");
            vm.execute("blockdev-mirror", job.put("copy-mode", "write-blocking"));
            mirrors++;
        }
        while (true) {
            tunnel.check();
            JsonNode jobs = vm.execute("query-block-jobs", Json.object());
            if (jobs.size() < mirrors) {
                throw new IOException("a disk could not be copied");
            }
            boolean equal = true;
            for (JsonNode job : jobs) {
                equal &= job.path("ready").asBoolean();
            }
            if (equal) {
                return;
            }
            Thread.sleep(POLL_MS);
        }
    }

    /** Ends the mirror jobs. A synchronized mirror leaves a consistent copy, unless {@code force} aborts it. */
    private void endMirrors(boolean force) throws IOException, InterruptedException {
        for (JsonNode job : vm.execute("query-block-jobs", Json.object())) {
            String device = job.path("device").asText();
            try {
                vm.execute(
                        "block-job-cancel", Json.object().put("device", device).put("force", force));
            } catch (IOException e) {
                // A job whose target is lost ends automatically, perhaps just now. Any that remains is detected below.
                log.info(
                        "a disk mirror could not be cancelled vm={} disk={}",
                        vm.spec().id(),
                        device,
                        e);
            }
        }
        long deadline = System.nanoTime() + Timeouts.VMM.toNanos();
        while (!vm.execute("query-block-jobs", Json.object()).isEmpty()) {
            if (System.nanoTime() > deadline) {
                throw new IOException("timed out waiting for a disk mirror to end");
            }
            Thread.sleep(POLL_MS);
        }
        for (JsonNode node : vm.execute("query-named-block-nodes", Json.object().put("flat", true))) {
            String name = node.path("node-name").asText();
            if (name.startsWith(MIRROR)) {
                vm.execute("blockdev-del", Json.object().put("node-name", name));
            }
        }
    }

    private JsonNode awaitMigration(String wanted, MigrationTunnel tunnel) throws IOException, InterruptedException {
        long passes = 1;
        while (true) {
            JsonNode now = vm.execute("query-migrate", Json.object());
            String status = now.path("status").asText();
            if (status.equals(wanted)) {
                return now;
            }
            if (status.equals("failed") || status.equals("cancelled")) {
                throw new IOException("QEMU's migration " + status + ": "
                        + now.path("error-desc").asText());
            }
            long pass = now.path("ram").path("dirty-sync-count").asLong();
            if (pass > passes && status.equals("active")) {
                passes = pass;
                setDowntimeLimit(Math.min(passes * INITIAL_DOWNTIME_MS, MAX_DOWNTIME_MS));
            }
            tunnel.check();
            Thread.sleep(POLL_MS);
        }
    }

    /** Cancels the migration at any stage, resumes the guest on this host and restores the default settings. */
    private void undo() throws IOException, InterruptedException {
        if (vm.phase() == Phase.STOPPED) {
            return;
        }
        try {
            vm.execute("migrate_cancel", Json.object());
            long deadline = System.nanoTime() + Timeouts.VMM.toNanos();
            while (isSending() && System.nanoTime() < deadline) {
                Thread.sleep(POLL_MS);
            }
            endMirrors(true);
        } finally {
            vm.run("cont", Phase.RUNNING);
            prepare(false);
        }
    }

    boolean isSending() throws IOException {
        return !List.of("none", "cancelled", "failed", "completed").contains(status());
    }

    private String status() throws IOException {
        return vm.execute("query-migrate", Json.object()).path("status").asText("none");
    }
}
