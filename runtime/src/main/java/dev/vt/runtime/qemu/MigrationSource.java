package dev.vt.runtime.qemu;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.Migration;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmState.Phase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sending half of a live migration (cluster.md L3), by QEMU's own way for disks that are not shared: they are mirrored to the other side
 * while the guest runs, then its memory; just before the last pages the guest stands still and the mirrors, now equal, are let go.
 */
final class MigrationSource {
    private static final Logger log = LoggerFactory.getLogger(MigrationSource.class);
    private static final Duration ANSWER = Duration.ofSeconds(60);
    private static final Duration CONFIRMATION = Duration.ofSeconds(10);
    private static final int POLL_MS = 5;
    /**
     * How long the last pages may take, by QEMU's estimate: it goes on as soon as they fit, so this is what the guest pauses. A guest that
     * writes faster than they can be sent gets more with each pass over its memory, up to QEMU's own default.
     */
    private static final int LAST_PAGES_MS = 30;

    private static final int LAST_PAGES_MAX_MS = 300;
    private static final String MIRROR = "mirror-";
    /** On from before the first step until after the last: so it also says that a migration was left. */
    private static final String PAUSE = "pause-before-switchover";

    private final QemuVm vm;

    MigrationSource(QemuVm vm) {
        this.vm = vm;
    }

    /**
     * Ends what a driver that died has left of sending: else the guest might stand still for ever before the switchover, and could not be sent
     * or saved again. It goes on, unless the other side had all of it: then it stands still here, too.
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
                "vm was being sent when its driver died vm={} migration={}",
                vm.spec().id(),
                status);
        if (!status.equals("completed")) {
            runOn();
        }
        prepare(false);
    }

    /** Leaves the VM paused if the other side has it, else running. */
    Migration send(String machine, Tunnel tunnel) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        try {
            tunnel.tell(Json.object().put("machine", machine));
            MigrationTarget.require(tunnel.await(ANSWER), "ready");
            tunnel.offer(Tunnel.Service.DISKS);
            tunnel.offer(Tunnel.Service.MEMORY);
            prepare(true);
            mirrorDisks(tunnel);
            vm.execute("migrate", Json.object().put("uri", "unix:" + Tunnel.Service.MEMORY.socket()));
            awaitMigration("pre-switchover", tunnel);
            vm.becomes(Phase.PAUSED);
            endMirrors(false);
            vm.execute("migrate-continue", Json.object().put("state", "pre-switchover"));
            JsonNode done = awaitMigration("completed", tunnel);
            long sent = System.nanoTime();
            MigrationTarget.require(tunnel.await(CONFIRMATION), "taken");
            long end = System.nanoTime();
            Duration pause = Duration.ofMillis(done.path("downtime").asLong()).plusNanos(end - sent);
            log.info("vm sent vm={} bytes={} pause_ms={}", vm.spec().id(), tunnel.sent(), pause.toMillis());
            return new Migration(tunnel.sent(), Duration.ofNanos(end - begin), pause);
        } catch (IOException | InterruptedException e) {
            runOn();
            throw e;
        } finally {
            prepare(false);
        }
    }

    /** @param on false: as it was, for whatever is saved of this machine next */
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
        allowPause(on ? LAST_PAGES_MS : LAST_PAGES_MAX_MS);
    }

    private void allowPause(long millis) throws IOException {
        vm.execute("migrate-set-parameters", Json.object().put("downtime-limit", millis));
    }

    private void mirrorDisks(Tunnel tunnel) throws IOException, InterruptedException {
        endMirrors(true); // of an attempt that could not end its own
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
            target.putObject("server").put("type", "unix").put("path", Tunnel.Service.DISKS.socket());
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

    /** A mirror that is equal ends as a copy; with force it just ends. */
    private void endMirrors(boolean force) throws IOException, InterruptedException {
        for (JsonNode job : vm.execute("query-block-jobs", Json.object())) {
            String device = job.path("device").asText();
            try {
                vm.execute(
                        "block-job-cancel", Json.object().put("device", device).put("force", force));
            } catch (IOException e) {
                // One whose other side is gone ends by itself, perhaps just now; one that does not is found below.
                log.info(
                        "a disk's copy could not be ended vm={} disk={}",
                        vm.spec().id(),
                        device,
                        e);
            }
        }
        long deadline = System.nanoTime() + ANSWER.toNanos();
        while (!vm.execute("query-block-jobs", Json.object()).isEmpty()) {
            if (System.nanoTime() > deadline) {
                throw new IOException("a disk's copy does not end");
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

    private JsonNode awaitMigration(String wanted, Tunnel tunnel) throws IOException, InterruptedException {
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
                allowPause(Math.min(passes * LAST_PAGES_MS, LAST_PAGES_MAX_MS));
            }
            tunnel.check();
            Thread.sleep(POLL_MS);
        }
    }

    /** The guest goes on here, whatever had been reached. */
    private void runOn() throws IOException {
        if (vm.phase() == Phase.STOPPED) {
            return;
        }
        boolean interrupted = Thread.interrupted();
        try {
            vm.execute("migrate_cancel", Json.object());
            long deadline = System.nanoTime() + CONFIRMATION.toNanos();
            while (isSending() && System.nanoTime() < deadline) {
                Thread.sleep(POLL_MS);
            }
            endMirrors(true);
        } catch (InterruptedException e) {
            interrupted = true;
        } finally {
            vm.run("cont", Phase.RUNNING);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    boolean isSending() throws IOException {
        return !List.of("none", "cancelled", "failed", "completed").contains(status());
    }

    private String status() throws IOException {
        return vm.execute("query-migrate", Json.object()).path("status").asText("none");
    }
}
