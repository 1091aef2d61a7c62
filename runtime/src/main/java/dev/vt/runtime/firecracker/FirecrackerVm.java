package dev.vt.runtime.firecracker;

import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.SavedVm;
import dev.vt.runtime.Timeouts;
import dev.vt.runtime.UnixChannel;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmState;
import dev.vt.runtime.VmState.Phase;
import dev.vt.runtime.VmStats;
import dev.vt.runtime.channel.VsockListener;
import dev.vt.runtime.host.ProcessIdentity;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One Firecracker process and its keeper. The VM's owner makes one call at a time, but a virtual thread also detects
 * the exit, so the phase is guarded by this object's lock.
 */
final class FirecrackerVm {
    static final String API_SOCKET = "v/api";

    private static final Logger log = LoggerFactory.getLogger(FirecrackerVm.class);
    private static final String CONTROL_SOCKET = "v/ctl_5161";
    private static final Duration END_TIMEOUT = Duration.ofSeconds(2);

    private final SavedVm saved;
    private final Path runDir;
    private final ApiClient api;
    private final Optional<ProcessIdentity> keeper;
    private final Optional<ProcessIdentity> vmm;
    private final CountDownLatch exited = new CountDownLatch(1);

    private Phase phase;
    private boolean ending;
    private boolean released;
    private @Nullable VmmOutput output;
    private @Nullable VsockListener guest;
    private @Nullable UnixChannel watch;

    /** @param keeper empty if the VM's process is known to have exited */
    FirecrackerVm(SavedVm saved, Path runDir, Optional<ProcessIdentity> keeper) {
        this.saved = saved;
        this.runDir = runDir;
        this.api = new ApiClient(runDir.resolve(API_SOCKET));
        this.keeper = keeper;
        this.vmm = keeper.flatMap(process -> ProcessHandle.of(process.pid()))
                .flatMap(process -> process.children().findFirst())
                .flatMap(process -> ProcessIdentity.of(process.pid()));
        this.phase = keeper.isPresent() ? Phase.CREATED : Phase.STOPPED;
        if (keeper.isEmpty()) {
            exited.countDown();
        }
    }

    SavedVm saved() {
        return saved;
    }

    VmSpec spec() {
        return saved.spec();
    }

    synchronized Phase phase() {
        return phase;
    }

    VmState state() {
        return new VmState(spec().id(), phase(), spec().bootId(), spec().labels());
    }

    /** Reads the phase from the VMM. */
    void observePhase() throws IOException {
        String state = api.send(ApiRequest.get("/"), Timeouts.VMM).path("state").asText();
        synchronized (this) {
            if (phase != Phase.STOPPED) {
                phase = switch (state) {
                    case "Running" -> Phase.RUNNING;
                    case "Paused" -> Phase.PAUSED;
                    default -> Phase.CREATED;
                };
            }
        }
    }

    /** Reads the phase from the VMM, listens for the guest's connections and starts watching for the VMM's exit. */
    void attach() throws IOException {
        // Take ownership before a guest runs, or the VMM could replace the socket with a link to another VM's.
        Files.setAttribute(runDir.resolve(API_SOCKET), "unix:uid", 0, LinkOption.NOFOLLOW_LINKS);
        observePhase();
        VmmOutput vmmOutput = new VmmOutput(runDir);
        VsockListener calls;
        UnixChannel line;
        try {
            calls = VsockListener.listen(runDir.resolve(CONTROL_SOCKET));
            // Only the VMM and the agent can access the directory. It is sticky, so the VMM can connect to this socket
            // but not replace it.
            Files.setPosixFilePermissions(runDir.resolve(CONTROL_SOCKET), PosixFilePermissions.fromString("rw-rw-rw-"));
            line = UnixChannel.connect(runDir.resolve(API_SOCKET));
        } catch (IOException e) {
            vmmOutput.close();
            throw e;
        }
        synchronized (this) {
            output = vmmOutput;
            guest = calls;
            watch = line;
        }
        Thread.ofVirtual().name("vm-end " + spec().id()).start(() -> awaitDisconnect(line));
    }

    /**
     * Waits for the VMM to exit. The API sends nothing unsolicited, so a read returns only when the connection closes.
     */
    private void awaitDisconnect(UnixChannel line) {
        try {
            while (line.input().read() >= 0) {
                log.debug("unexpected api response vm={}", spec().id());
            }
        } catch (IOException e) {
            log.debug("vmm closed the api connection vm={}", spec().id(), e);
        }
        synchronized (this) {
            if (released || ending) {
                return;
            }
            ending = true;
        }
        if (!awaitGone(END_TIMEOUT)) {
            keeper.ifPresent(ProcessIdentity::kill);
            awaitGone(Timeouts.EXIT);
        }
        stopped("ended_by_itself");
    }

    /** @throws ApiException if Firecracker refuses */
    void call(ApiRequest request, Duration timeout) throws IOException {
        api.send(request, timeout);
    }

    /** Sends a request that changes the VM's phase. */
    void change(ApiRequest request, Phase after) throws IOException {
        api.send(request, Timeouts.VMM);
        synchronized (this) {
            if (phase != Phase.STOPPED) {
                phase = after;
            }
        }
    }

    /**
     * Whether every thread of the VMM runs under a seccomp filter. This is Firecracker's default and must not be
     * disabled.
     */
    boolean isConfined() {
        if (vmm.isEmpty()) {
            return false;
        }
        Path threads = Path.of("/proc", Long.toString(vmm.get().pid()), "task");
        try (DirectoryStream<Path> all = Files.newDirectoryStream(threads)) {
            for (Path thread : all) {
                if (!isConfined(thread)) {
                    return false;
                }
            }
            return true;
        } catch (IOException | DirectoryIteratorException e) {
            log.debug("the vmm has ended vm={}", spec().id(), e);
            return true;
        }
    }

    private static boolean isConfined(Path thread) {
        try {
            return Files.readAllLines(thread.resolve("status")).contains("Seccomp:\t2");
        } catch (IOException e) {
            log.trace("a thread has ended", e);
            return true;
        }
    }

    synchronized ByteChannelPair control() throws IOException {
        VsockListener calls = guest;
        if (calls == null) {
            throw new IOException("the VM has ended");
        }
        return calls.transport();
    }

    byte[] console() {
        drain();
        return VmmOutput.console(runDir);
    }

    void drain() {
        VmmOutput vmmOutput = output();
        if (vmmOutput != null) {
            vmmOutput.drain();
        }
    }

    private synchronized @Nullable VmmOutput output() {
        return output;
    }

    VmStats stats() {
        return vmm.map(process -> new VmStats(process.cpuMicros(), process.residentBytes()))
                .orElse(new VmStats(0, 0));
    }

    boolean awaitExit(Duration timeout) throws InterruptedException {
        return exited.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Kills the process and waits until it has exited. */
    void kill() {
        synchronized (this) {
            if (phase == Phase.STOPPED) {
                return;
            }
            ending = true;
        }
        keeper.ifPresent(ProcessIdentity::kill);
        awaitGone(Timeouts.EXIT);
        stopped("killed");
    }

    /** Detaches from the VM and leaves it running. */
    synchronized void release() {
        released = true;
        closeAll();
        if (output != null) {
            output.close();
        }
    }

    private void stopped(String cause) {
        VmmOutput vmmOutput;
        synchronized (this) {
            if (phase == Phase.STOPPED) {
                return;
            }
            phase = Phase.STOPPED;
            vmmOutput = output;
            closeAll();
        }
        String failures = "";
        String messages = "";
        if (vmmOutput != null) {
            vmmOutput.drain();
            vmmOutput.close();
            failures = vmmOutput.failures();
            messages = vmmOutput.messages();
        }
        exited.countDown();
        log.info(
                "vm ended vm={} boot={} cause={} status={} failures={} vmm_log={}",
                spec().id(),
                spec().bootId(),
                cause,
                status(),
                failures,
                messages);
    }

    private void closeAll() {
        if (guest != null) {
            guest.close();
        }
        if (watch != null) {
            try {
                watch.close();
            } catch (IOException e) {
                log.debug("closing the api failed vm={}", spec().id(), e);
            }
        }
    }

    /** The VMM's exit status; 148 for a system call that its filter forbids. */
    private String status() {
        try {
            Path file = runDir.resolve("ended");
            return Files.exists(file) ? Files.readString(file).strip() : "killed";
        } catch (IOException e) {
            return "unknown";
        }
    }

    private boolean awaitGone(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (keeper.map(ProcessIdentity::isAlive).orElse(false)) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            try {
                Thread.sleep(5);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
        return true;
    }
}
