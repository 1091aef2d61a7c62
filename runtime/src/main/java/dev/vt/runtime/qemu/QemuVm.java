package dev.vt.runtime.qemu;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.SavedVm;
import dev.vt.runtime.Timeouts;
import dev.vt.runtime.UnixChannel;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmState;
import dev.vt.runtime.VmState.Phase;
import dev.vt.runtime.host.ProcessIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One QEMU process. The VM's owner makes one call at a time, but monitor events also call {@link #end}, so the phase is
 * guarded by this object's lock.
 */
final class QemuVm {
    private static final Logger log = LoggerFactory.getLogger(QemuVm.class);
    private static final Duration CONSOLE_READ_TIMEOUT = Duration.ofMillis(500);
    private static final String STATUS_DISK_FULL = "io-error";

    private volatile SavedVm saved;
    private volatile Path runDir;
    private final Optional<ProcessIdentity> process;
    private final CountDownLatch exited = new CountDownLatch(1);
    private final DiskFullRetrier fullDisk = new DiskFullRetrier(this);
    /**
     * Held for the owner's commands, so that none runs between the check and the resume in {@link #retryWrites}.
     * Acquired before this object's lock.
     */
    private final Object commands = new Object();

    private Phase phase;
    private boolean ending;
    private byte[] lastConsole = new byte[0];
    private volatile @Nullable QmpClient monitor;
    /** Set only for a VM that boots by firmware. */
    private volatile @Nullable SerialPort serial;

    private volatile boolean poweredOff;
    /**
     * Whether QEMU may have missed the close of a control connection, which it does not poll while the VM is paused.
     */
    private volatile boolean controlStale;

    /** @param process empty if the VM's process is known to have exited */
    QemuVm(SavedVm saved, Path runDir, Optional<ProcessIdentity> process) {
        this.saved = saved;
        this.runDir = runDir;
        this.process = process;
        this.phase = process.isPresent() ? Phase.CREATED : Phase.STOPPED;
        if (process.isEmpty()) {
            exited.countDown();
        }
    }

    SavedVm saved() {
        return saved;
    }

    /** Updates the saved state after the disks have changed. */
    void save(SavedVm changed) {
        saved = changed;
    }

    /** Gives a standby VM its new state and run directory. */
    void become(SavedVm now, Path itsRunDir) {
        saved = now;
        runDir = itsRunDir;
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

    /** Like {@link #connect}, for a VM left by an earlier agent process. */
    void adopt(Duration timeout) throws IOException {
        controlStale = true;
        connect(timeout);
    }

    /**
     * Connects to the guest's control port. If QEMU missed the close of the last connection, the port does not write
     * until it sees a close, so a dummy connection is opened and closed first.
     */
    UnixChannel control() throws IOException {
        Path socket = runDir.resolve(QemuCommand.CONTROL_SOCKET);
        if (controlStale) {
            UnixChannel.connect(socket).close();
            controlStale = false;
        }
        return UnixChannel.connect(socket);
    }

    Optional<ProcessIdentity> process() {
        return process;
    }

    /** As {@link Jail#seal}. */
    void seal() throws IOException {
        Jail.seal(runDir);
    }

    /** Connects to the monitor and reads the phase. If the guest has already shut down, the process is ended. */
    void connect(Duration timeout) throws IOException {
        QmpClient client = QmpClient.connect(
                runDir.resolve(QemuCommand.QMP_SOCKET), timeout, this::onEvent, this::onMonitorClosed);
        monitor = client;
        if (spec().boot() instanceof VmSpec.Firmware && serial == null) {
            serial = SerialPort.open(runDir.resolve(QemuCommand.SERIAL_SOCKET));
        }
        String status = client.execute("query-status", timeout).path("status").asText();
        boolean ended;
        synchronized (this) {
            ended = status.equals("shutdown") || status.equals("guest-panicked") || status.equals("internal-error");
            if (phase != Phase.STOPPED) {
                phase = switch (status) {
                    case "prelaunch" -> Phase.CREATED;
                    // The owner decides whether a VM that is paused by a full disk may resume.
                    case "paused", "inmigrate", "postmigrate", STATUS_DISK_FULL -> Phase.PAUSED;
                    default -> Phase.RUNNING;
                };
            }
        }
        if (ended) {
            end("adopted_after_exit");
        }
    }

    /**
     * Waits until QEMU has read the whole stream that it was started with.
     *
     * @throws IOException on timeout, or if QEMU exits
     */
    void awaitRestored(Duration timeout) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (status(timeout).equals("inmigrate")) {
            if (System.nanoTime() > deadline) {
                throw new IOException("the stream was not read in " + timeout.toMillis() + " ms");
            }
            Thread.sleep(2);
        }
        synchronized (this) {
            if (phase == Phase.STOPPED) {
                throw new IOException("the VMM exited while reading the migration stream");
            }
            phase = Phase.PAUSED;
        }
    }

    /**
     * Writes the state of a paused VM to a Unix socket in its run directory, and waits for completion.
     *
     * @param socket the name of a socket that the caller is reading
     */
    void save(String socket, Duration timeout) throws IOException, InterruptedException {
        QmpClient client = client();
        ObjectNode unlimited = Json.object();
        unlimited.put("max-bandwidth", 1L << 40);
        client.execute("migrate-set-parameters", unlimited, Timeouts.VMM);
        ObjectNode target = Json.object();
        target.put("uri", "unix:" + socket);
        client.execute("migrate", target, Timeouts.VMM);
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            String status =
                    client.execute("query-migrate", Timeouts.VMM).path("status").asText();
            if (status.equals("completed")) {
                return;
            }
            if (status.equals("failed") || status.equals("cancelled") || System.nanoTime() > deadline) {
                throw new IOException("the VM could not be saved: " + status);
            }
            Thread.sleep(20);
        }
    }

    /** Waits until the VM can be resumed after {@link #save}. QEMU reports the result slightly earlier. */
    void awaitSaveEnded() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + Timeouts.EXIT.toNanos();
        while (status(Timeouts.VMM).equals("finish-migrate") && System.nanoTime() < deadline) {
            Thread.sleep(2);
        }
    }

    /** Executes a monitor command for the VM's owner. */
    JsonNode execute(String command, ObjectNode arguments) throws IOException {
        synchronized (commands) {
            return client().execute(command, arguments, Timeouts.VMM);
        }
    }

    /**
     * Resumes a guest that QEMU paused because of a full disk, unless its owner has paused it or it is migrating.
     *
     * @return whether it was paused because of a full disk
     */
    boolean retryWrites() throws IOException {
        synchronized (commands) {
            if (!status(Timeouts.VMM).equals(STATUS_DISK_FULL)) {
                return false;
            }
            controlStale = true;
            if (phase() == Phase.RUNNING && !new MigrationSource(this).isSending()) {
                client().execute("cont", Timeouts.VMM);
            }
            return true;
        }
    }

    boolean isMonitored() {
        return monitor != null;
    }

    /** Records the phase that a monitor command has caused. */
    synchronized void becomes(Phase now) {
        controlStale |= now == Phase.PAUSED;
        if (phase != Phase.STOPPED) {
            phase = now;
        }
    }

    private String status(Duration timeout) throws IOException {
        return client().execute("query-status", timeout).path("status").asText();
    }

    private QmpClient client() throws IOException {
        QmpClient client = monitor;
        if (client == null) {
            throw new IOException("the VMM has exited");
        }
        return client;
    }

    void run(String command, Phase after) throws IOException {
        synchronized (commands) {
            client().execute(command, Timeouts.VMM);
            becomes(after);
        }
    }

    /** The newest console bytes; QEMU's ring is emptied by reading, so what was read before is kept here. */
    synchronized byte[] console() {
        SerialPort line = serial;
        if (line != null) {
            return line.newest();
        }
        if (phase != Phase.STOPPED) {
            drainConsole(CONSOLE_READ_TIMEOUT);
        }
        return lastConsole.clone();
    }

    boolean awaitExit(Duration timeout) throws InterruptedException {
        return exited.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Kills the process and waits until it has exited. */
    void kill(Duration timeout) {
        synchronized (this) {
            if (phase != Phase.STOPPED) {
                drainConsole(CONSOLE_READ_TIMEOUT);
            }
        }
        process.ifPresent(ProcessIdentity::kill);
        awaitGone(timeout);
        stopped();
    }

    void closeMonitor() {
        QmpClient client = monitor;
        monitor = null;
        try {
            if (client != null) {
                client.close();
            }
            SerialPort line = serial;
            if (line != null) {
                line.close();
            }
        } catch (IOException e) {
            log.debug("closing a monitor failed vm={}", spec().id(), e);
        }
    }

    private void onEvent(String event) {
        if (event.equals("SHUTDOWN") || event.equals("GUEST_PANICKED")) {
            Thread.ofVirtual().name("vm-end " + spec().id()).start(() -> end(event));
        } else if (event.equals("BLOCK_IO_ERROR")) {
            fullDisk.onDiskError();
        }
    }

    private void onMonitorClosed() {
        if (monitor != null) {
            Thread.ofVirtual().name("vm-end " + spec().id()).start(() -> end("monitor_closed"));
        }
    }

    /** Saves the console and ends the process after the guest has shut down or the VMM has exited. Idempotent. */
    private void end(String cause) {
        synchronized (this) {
            if (phase == Phase.STOPPED || ending) {
                return;
            }
            ending = true;
            poweredOff = cause.equals("SHUTDOWN") || cause.equals("adopted_after_exit");
            drainConsole(CONSOLE_READ_TIMEOUT);
        }
        QmpClient client = monitor;
        if (client != null) {
            try {
                client.post("quit");
            } catch (IOException e) {
                log.debug("the VMM exited before the quit command vm={}", spec().id(), e);
            }
        }
        if (!awaitGone(Duration.ofSeconds(2))) {
            process.ifPresent(ProcessIdentity::kill);
            awaitGone(Timeouts.EXIT);
        }
        stopped();
        log.info("vm ended vm={} boot={} cause={}", spec().id(), spec().bootId(), cause);
    }

    private void stopped() {
        synchronized (this) {
            phase = Phase.STOPPED;
        }
        exited.countDown();
        closeMonitor();
    }

    /** As {@link dev.vt.runtime.VmDriver#serial}. */
    ByteChannelPair serial() throws IOException {
        SerialPort line = serial;
        if (line == null) {
            throw new IOException("the VM has no interactive serial port");
        }
        return line.terminal();
    }

    boolean poweredOff() {
        return poweredOff;
    }

    private void drainConsole(Duration timeout) {
        QmpClient client = monitor;
        if (client == null || serial != null) {
            return;
        }
        ObjectNode arguments = Json.object();
        arguments
                .put("device", "console")
                .put("size", QemuCommand.CONSOLE_BYTES)
                .put("format", "utf8");
        try {
            byte[] fresh =
                    client.execute("ringbuf-read", arguments, timeout).asText().getBytes(StandardCharsets.UTF_8);
            lastConsole = tail(lastConsole, fresh);
        } catch (IOException e) {
            log.debug("console not readable vm={}", spec().id(), e);
        }
    }

    private static byte[] tail(byte[] before, byte[] fresh) {
        int total = Math.min(before.length + fresh.length, QemuCommand.CONSOLE_BYTES);
        int fromFresh = Math.min(fresh.length, total);
        int fromBefore = total - fromFresh;
        byte[] joined = new byte[total];
        System.arraycopy(before, before.length - fromBefore, joined, 0, fromBefore);
        System.arraycopy(fresh, fresh.length - fromFresh, joined, fromBefore, fromFresh);
        return joined;
    }

    private boolean awaitGone(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (process.map(ProcessIdentity::isAlive).orElse(false)) {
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
