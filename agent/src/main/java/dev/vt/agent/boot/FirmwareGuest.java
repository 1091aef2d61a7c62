package dev.vt.agent.boot;

import dev.vt.kernel.Json;
import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverException;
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
 * The channel to a guest that runs without vt's init. The serial console serves as its log and terminal, the power
 * button stops it, and the VMM reports whether it runs. One virtual thread reads the console and another waits for the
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
    private static final byte STDIN = 0x01;
    private static final byte STDOUT = 0x02;
    private static final byte CONTROL = 0x10;
    private static final byte EXIT = 0x11;

    private final VmDriver driver;
    private final String vmId;
    private final String bootId;
    private final GuestEvents events;
    private final ByteChannelPair line;
    private final List<Terminal> terminals = new CopyOnWriteArrayList<>();
    private final AtomicBoolean open = new AtomicBoolean(true);

    FirmwareGuest(VmDriver driver, String vmId, String bootId, GuestEvents events) throws IOException {
        this.driver = driver;
        this.vmId = vmId;
        this.bootId = bootId;
        this.events = events;
        this.line = driver.serial(vmId);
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
        return new GuestHello(0, 0, "", vmId, bootId, true, false, 0, Duration.ZERO);
    }

    /** Presses the power button, which the guest may ignore. The caller kills the VM after the grace period. */
    @Override
    public void stop(Duration grace) {
        try {
            driver.pressPowerButton(vmId);
        } catch (VmDriverException e) {
            throw new ChannelException(Kind.LOST, "lost", "the power button could not be pressed", e);
        }
    }

    /** Attaches a terminal to the serial console, which all terminals share. The requested command is ignored. */
    @Override
    public ExecSession openExec(ExecRequest request, Duration timeout) {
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
    public boolean freeze(String fsUuid, Duration thawAfter, Duration timeout) {
        return false;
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
    public void thaw(String fsUuid) {}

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
                frames.add(frame(STDOUT, bytes));
            }
        }

        @Override
        public Optional<byte[]> receive() throws InterruptedException {
            if (exitDelivered) {
                return Optional.empty();
            }
            byte[] frame = frames.take();
            exitDelivered = frame[0] == EXIT;
            return Optional.of(frame);
        }

        @Override
        public void send(byte[] frame) {
            if (frame.length == 0) {
                throw new IllegalArgumentException("empty frame");
            }
            if (frame[0] == CONTROL && isEnd(frame)) {
                close();
            } else if (frame[0] == STDIN) {
                try {
                    line.output().write(frame, 1, frame.length - 1);
                } catch (IOException e) {
                    throw new ChannelException(Kind.LOST, "lost", "the serial console is disconnected", e);
                }
            }
        }

        private static boolean isEnd(byte[] frame) {
            String type = Json.parse(Arrays.copyOfRange(frame, 1, frame.length))
                    .path("type")
                    .asText();
            return type.equals("close") || type.equals("eof");
        }

        @Override
        public synchronized void close() {
            if (!ended) {
                ended = true;
                terminals.remove(this);
                frames.add(
                        frame(EXIT, Json.bytes(Json.object().put("exit_code", 0).put("reason", "exited"))));
            }
        }

        private static byte[] frame(byte type, byte[] content) {
            byte[] frame = new byte[content.length + 1];
            frame[0] = type;
            System.arraycopy(content, 0, frame, 1, content.length);
            return frame;
        }
    }
}
