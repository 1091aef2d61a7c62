package dev.vt.agent.boot;

import dev.vt.api.node.GuestSetup;
import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.GuestAgent;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmState;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.ChannelException.Kind;
import dev.vt.runtime.channel.ExecRequest;
import dev.vt.runtime.channel.ExecSession;
import dev.vt.runtime.channel.GuestActivity;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.GuestConfig;
import dev.vt.runtime.channel.GuestEvents;
import dev.vt.runtime.channel.GuestHello;
import dev.vt.runtime.channel.GuestStatus;
import dev.vt.runtime.channel.ListenerScope;
import dev.vt.runtime.channel.LogRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The channel to a guest that runs without vt's init. The serial console serves as its log and terminal, and the VMM reports whether it runs. The QEMU
 * guest agent freezes and stops it; without one, the power button stops it. One virtual thread reads the console and another waits for the
 * VM to exit. Thread-safe.
 */
final class FirmwareGuest implements GuestChannel {
    private static final Logger log = LoggerFactory.getLogger(FirmwareGuest.class);
    private static final int LINE_BYTES = 16 << 10;
    private static final int CHUNK = 4096;
    /** The number of chunks buffered for a terminal. Further output is dropped, as on any serial line. */
    private static final int MAX_BUFFERED_CHUNKS = 64;

    /** The amount of recent output replayed to a new terminal, so that a pending prompt is visible. */
    private static final int SCREEN_BYTES = 2048;

    private static final int MAX_TERMINALS = 16;
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

    private final VmDriver driver;
    private final String vmId;
    private final String bootId;
    private final GuestEvents events;
    private final ByteChannelPair line;
    private final Optional<GuestAgentMonitor> agent;
    private final List<Terminal> terminals = new CopyOnWriteArrayList<>();
    private final AtomicBoolean open = new AtomicBoolean(true);

    FirmwareGuest(VmDriver driver, String vmId, String bootId, GuestEvents events) throws IOException {
        this.driver = driver;
        this.vmId = vmId;
        this.bootId = bootId;
        this.events = events;
        this.line = driver.serial(vmId);
        this.agent = driver.guestAgent(vmId).map(port -> new GuestAgentMonitor(vmId, port, System::nanoTime));
        agent.ifPresent(
                monitor -> monitor.start(open::get, () -> driver.state(vmId).phase() == VmState.Phase.RUNNING));
        Thread reader = Thread.ofVirtual().name("serial-log/" + vmId).start(this::read);
        Thread.ofVirtual().name("guest-end/" + vmId).start(() -> await(reader));
    }

    private void read() {
        long next = events.logStoredUpTo() + 1;
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        byte[] chunk = new byte[CHUNK];
        try {
            for (int n = line.input().read(chunk); n >= 0; n = line.input().read(chunk)) {
                byte[] fresh = Arrays.copyOf(chunk, n);
                terminals.forEach(terminal -> terminal.put(fresh));
                List<LogRecord> records = new ArrayList<>();
                for (byte one : fresh) {
                    boolean ends = one == '\n';
                    if (!ends && one != '\r') {
                        text.write(one);
                    }
                    if (ends || text.size() == LINE_BYTES) {
                        records.add(new LogRecord(next++, LogRecord.Stream.STDOUT, text.toByteArray(), !ends, false));
                        text.reset();
                    }
                }
                if (!records.isEmpty()) {
                    events.log(records);
                }
            }
        } catch (IOException e) {
            log.debug("serial console disconnected vm={}", vmId, e);
        }
    }

    private void await(Thread reader) {
        try {
            events.status(new GuestStatus.Started(Map.of()));
            while (open.get() && !driver.awaitExit(vmId, POLL_INTERVAL)) {
                // The VM is still running.
            }
            if (open.get()) {
                reader.join(POLL_INTERVAL);
                if (driver.poweredOff(vmId)) {
                    events.status(new GuestStatus.Exited(0, Optional.empty(), false, ""));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            close();
            events.lost(
                    new ChannelException(Kind.CLOSED, "closed", "the VM has exited or the channel was closed", null));
        }
    }

    @Override
    public GuestHello hello() {
        return new GuestHello(0, 0, "", vmId, bootId, true, false, 0, GuestAgentMonitor.MAX_FREEZE);
    }

    /** Asks the guest to shut down, which it may ignore. The caller kills the VM after the grace period. */
    @Override
    public void stop(Duration grace) {
        Thread.ofVirtual().name("guest-stop/" + vmId).start(() -> shutDown(grace.dividedBy(3)));
    }

    /** Presses the power button unless the guest agent powers the VM off in time. */
    private void shutDown(Duration patience) {
        try {
            if (agent.isPresent() && agent.get().shutDown(patience)) {
                log.info("guest agent was asked to shut down vm={}", vmId);
                if (driver.awaitExit(vmId, patience)) {
                    return;
                }
            }
            // The id may already belong to the next run.
            if (open.get()) {
                driver.pressPowerButton(vmId);
            }
        } catch (VmDriverException e) {
            log.warn("the power button could not be pressed vm={}", vmId, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Connects to the display, or attaches a terminal to the serial console, which all terminals share. No command is run. */
    @Override
    public ExecSession openExec(ExecRequest request, Duration timeout) {
        if (!request.tty() && request.argv().equals(GuestSetup.DISPLAY_COMMAND)) {
            return openDisplay();
        }
        if (!request.tty() || !open.get()) {
            throw refused("not_running", "this guest has no vt init and cannot run commands");
        }
        if (terminals.size() >= MAX_TERMINALS) {
            throw refused("busy", "too many terminals");
        }
        Terminal terminal = new Terminal();
        byte[] screen = driver.console(vmId);
        if (screen.length > 0) {
            terminal.put(Arrays.copyOfRange(screen, Math.max(0, screen.length - SCREEN_BYTES), screen.length));
        }
        terminals.add(terminal);
        return terminal;
    }

    private ExecSession openDisplay() {
        try {
            return new DisplaySession(driver.display(vmId)
                    .orElseThrow(() -> refused("no_display", "an earlier release started this VM without a display")));
        } catch (IOException | VmDriverException e) {
            throw new ChannelException(Kind.LOST, "lost", "could not connect to the display", e);
        }
    }

    private static ChannelException refused(String detail, String message) {
        return new ChannelException(Kind.STREAM_RESET, detail, message, null);
    }

    @Override
    public ByteChannelPair openForward(int port, Duration timeout) {
        throw refused("refused", "this guest has no vt init and cannot forward ports");
    }

    @Override
    public Growth growFileSystem(String fsUuid, long bytes, Duration timeout) {
        return Growth.UNSUPPORTED;
    }

    @Override
    public boolean freeze(String fsUuid, Duration thawAfter, Duration timeout) throws InterruptedException {
        return agent.isPresent() && agent.get().freeze(thawAfter, timeout);
    }

    @Override
    public boolean freezesAllDisks() {
        return true;
    }

    @Override
    public void thaw(String fsUuid) {
        try {
            if (agent.isPresent()) {
                agent.get().thaw();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public Optional<GuestAgent.State> guestAgent() {
        return Optional.of(agent.map(GuestAgentMonitor::state).orElse(GuestAgent.State.RESTART_REQUIRED));
    }

    @Override
    public boolean hold(Duration releaseAfter, Duration timeout) {
        return false;
    }

    // The following operations need vt's init.

    @Override
    public void configure(GuestConfig config, Duration timeout) {}

    @Override
    public void signal(String signal) {}

    @Override
    public void syncClock() {}

    @Override
    public void correctClock() {}

    @Override
    public GuestActivity activity(Duration timeout) {
        return GuestActivity.UNKNOWN;
    }

    @Override
    public void release() {}

    @Override
    public void reseed(byte[] entropy) {}

    @Override
    public boolean rehearse(Duration timeout) {
        return false;
    }

    @Override
    public ListenerScope listener(int port, Duration timeout) {
        return ListenerScope.UNKNOWN;
    }

    @Override
    public byte[] initLog(Duration timeout) {
        return new byte[0];
    }

    @Override
    public boolean isOpen() {
        return open.get();
    }

    @Override
    public void close() {
        if (open.getAndSet(false)) {
            terminals.forEach(Terminal::close);
            try {
                line.close();
            } catch (IOException e) {
                throw new UncheckedIOException("could not close the serial console", e);
            }
        }
    }

    /** One client's session on the serial console. One thread may send while another receives. */
    private final class Terminal implements ExecSession {
        private final LinkedBlockingQueue<byte[]> frames = new LinkedBlockingQueue<>(MAX_BUFFERED_CHUNKS + 1);
        private boolean ended;
        private boolean exitDelivered;

        synchronized void put(byte[] bytes) {
            if (!ended && frames.size() < MAX_BUFFERED_CHUNKS) {
                frames.add(SessionFrames.output(bytes));
            }
        }

        @Override
        public Optional<byte[]> receive() throws InterruptedException {
            if (exitDelivered) {
                return Optional.empty();
            }
            byte[] frame = frames.take();
            exitDelivered = SessionFrames.isExit(frame);
            return Optional.of(frame);
        }

        @Override
        public void send(byte[] frame) {
            if (SessionFrames.isEnd(frame)) {
                close();
            } else {
                SessionFrames.writeInput(frame, line);
            }
        }

        @Override
        public synchronized void close() {
            if (!ended) {
                ended = true;
                terminals.remove(this);
                frames.add(SessionFrames.exit());
            }
        }
    }
}
