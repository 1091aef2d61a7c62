package dev.vt.runtime.channel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.ByteChannelPair;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transport layer of the control channel: frames, handshake, messages and streams. {@link HostChannel} interprets
 * them. It runs three virtual threads: the reader decodes frames and blocks only on the transport; the writer sends
 * control frames first, then one slice per stream in turn; the third sends pings. All mutable state is guarded by
 * {@link #lock}.
 */
final class Link {
    private static final Logger log = LoggerFactory.getLogger(Link.class);
    private static final SecureRandom RANDOM = new SecureRandom();

    private static final int CONTROL_FRAMES = 4096;
    private static final int RESYNCS = 5;
    private static final Duration RESYNC_WINDOW = Duration.ofMinutes(1);
    private static final Duration FIRST_SYNC_RETRY = Duration.ofSeconds(5);
    private static final Duration MAX_SYNC_RETRY = Duration.ofSeconds(40);
    private static final Duration READ_DRAIN_TIMEOUT = Duration.ofSeconds(3);
    /** Two minutes: the loss of the channel ends exec sessions, and a starved guest is still alive. */
    static final int PINGS_MISSED = 12;
    /** The limit on garbage before a HELLO. A truncated frame leaves less than 64 KiB. */
    private static final int MAX_GARBAGE = 1 << 20;

    private enum State {
        GREETING,
        OPEN,
        CLOSED
    }

    /** Accepts the streams that the guest opens. Called with the lock held. */
    interface Openings {
        void onOpen(HostStream stream, String kind);
    }

    final ReentrantLock lock = new ReentrantLock();
    private final Condition writable = lock.newCondition();
    /** Signalled when any state guarded by the lock changes. */
    final Condition changed = lock.newCondition();

    private final ByteChannelPair transport;
    private final long epoch;
    private final Duration pingPeriod;
    private GuestHandshake greeting;

    private State state = State.GREETING;
    private String sync = "";
    private @Nullable GuestHello hello;
    private @Nullable ChannelException failure;
    private final Queue<byte[]> control = new ArrayDeque<>();
    private final Map<Integer, HostStream> streams = new LinkedHashMap<>();
    private final Queue<Instant> resyncs = new ArrayDeque<>();
    private final MessageExchange messages = new MessageExchange(this);

    private int nextStreamId = 2;
    private int lastGuestStreamId;
    private int unansweredPings;
    private int garbage;

    /**
     * @param epoch of this host process, for the guest's log
     * @param pingPeriod after {@link #PINGS_MISSED} unanswered pings the link is lost
     */
    Link(ByteChannelPair transport, GuestHandshake greeting, long epoch, Duration pingPeriod) {
        this.transport = transport;
        this.greeting = greeting;
        this.epoch = epoch;
        this.pingPeriod = pingPeriod;
    }

    /** Sends SYNC and starts the threads. Returns the reader, which exits when the link ends. */
    Thread start(Openings openings) {
        lock.lock();
        try {
            sendSync();
        } finally {
            lock.unlock();
        }
        String name = "guest-channel-" + greeting.instanceId();
        Thread.ofVirtual().name(name + "-writer").start(this::write);
        Thread.ofVirtual().name(name + "-keeper").start(this::keepAlive);
        return Thread.ofVirtual().name(name + "-reader").start(() -> read(openings));
    }

    /** @throws ChannelException if no HELLO arrives in time */
    void awaitFirstHello(Duration deadline) throws InterruptedException {
        lock.lock();
        try {
            long left = deadline.toNanos();
            long retry = FIRST_SYNC_RETRY.toNanos();
            long untilRetry = retry;
            while (state == State.GREETING) {
                if (left <= 0) {
                    throw new ChannelException(
                            ChannelException.Kind.HANDSHAKE,
                            ChannelException.HELLO_TIMEOUT,
                            "the guest did not answer within " + deadline.toSeconds() + " s");
                }
                long step = Math.min(left, untilRetry);
                long after = changed.awaitNanos(step);
                left -= step - after;
                untilRetry -= step - after;
                if (untilRetry <= 0) {
                    // The guest may have lost the first SYNC. If it is still booting, it will answer both.
                    if (control.isEmpty()) {
                        sendSync();
                    }
                    // Only the answer to the latest SYNC counts, so a fixed interval would lock out a slower guest.
                    retry = Math.min(2 * retry, MAX_SYNC_RETRY.toNanos());
                    untilRetry = retry;
                }
            }
            requireAlive();
        } finally {
            lock.unlock();
        }
    }

    /** Records that the restored guest has accepted its own identity. */
    void named() {
        lock.lock();
        try {
            greeting = greeting.named();
        } finally {
            lock.unlock();
        }
    }

    GuestHello hello() {
        lock.lock();
        try {
            GuestHello newest = hello;
            if (newest == null) {
                throw new IllegalStateException("no HELLO has been received yet");
            }
            return newest;
        } finally {
            lock.unlock();
        }
    }

    boolean isOpen() {
        lock.lock();
        try {
            return state == State.OPEN;
        } finally {
            lock.unlock();
        }
    }

    /** @throws ChannelException the cause, if the link has ended */
    void requireAlive() {
        ChannelException ended = failure();
        if (ended != null) {
            throw ended;
        }
    }

    MessageExchange messages() {
        return messages;
    }

    /** Returns why the link ended, or null if it has not. */
    @Nullable
    ChannelException failure() {
        lock.lock();
        try {
            return failure;
        } finally {
            lock.unlock();
        }
    }

    // ---- output

    /** Queues a control frame. Called with the lock held. */
    void control(Frame frame) {
        if (control.size() >= CONTROL_FRAMES) {
            // The guest is triggering replies faster than it reads them.
            fail(new ChannelException(
                    ChannelException.Kind.VIOLATION, "control_flood", "too many control frames are queued"));
            return;
        }
        control.add(FrameCodec.encode(frame));
        writable.signal();
    }

    void wakeWriter() {
        writable.signal();
    }

    private void sendSync() {
        byte[] nonce = new byte[8];
        RANDOM.nextBytes(nonce);
        sync = HexFormat.of().formatHex(nonce);
        state = State.GREETING;
        control.clear();
        control.add(new byte[FrameCodec.PADDING]);
        control(new Frame(Frame.SYNC, 0, nonce));
    }

    private record Output(byte[] bytes, @Nullable HostStream sensitive) {}

    private void write() {
        try {
            while (true) {
                Output next = nextOutput();
                if (next == null) {
                    return;
                }
                transport.output().write(next.bytes());
                transport.output().flush();
                HostStream stream = next.sensitive();
                if (stream != null) {
                    stream.wipe(next.bytes());
                }
            }
        } catch (IOException e) {
            awaitEndOfInput();
            fail(new ChannelException(ChannelException.Kind.LOST, "write", "cannot write to the guest", e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            fail(new ChannelException(ChannelException.Kind.CLOSED, "interrupted", "the writer was interrupted", e));
        }
    }

    /** After a write error, gives the reader time to read the guest's remaining output and end the link. */
    private void awaitEndOfInput() {
        lock.lock();
        try {
            long left = READ_DRAIN_TIMEOUT.toNanos();
            while (state != State.CLOSED && left > 0) {
                left = changed.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }

    private @Nullable Output nextOutput() throws InterruptedException {
        lock.lock();
        try {
            while (state != State.CLOSED) {
                byte[] frame = control.poll();
                if (frame != null) {
                    return new Output(frame, null);
                }
                Output slice = state == State.OPEN ? nextSlice() : null;
                if (slice != null) {
                    return slice;
                }
                writable.await();
            }
            return null;
        } finally {
            lock.unlock();
        }
    }

    private @Nullable Output nextSlice() {
        for (HostStream stream : List.copyOf(streams.values())) {
            Frame frame = stream.nextFrame();
            if (frame != null) {
                streams.remove(stream.id);
                if (!stream.isOver()) {
                    streams.put(stream.id, stream); // to the back of the queue
                }
                byte[] bytes = FrameCodec.encode(frame);
                stream.wipe(frame.payload());
                return new Output(bytes, stream);
            }
        }
        return null;
    }

    // ---- input

    private void read(Openings openings) {
        FrameDecoder decoder = new FrameDecoder();
        byte[] bytes = new byte[FrameCodec.MAX_PAYLOAD];
        try {
            while (isAlive()) {
                int got = transport.input().read(bytes);
                if (got < 0) {
                    fail(new ChannelException(ChannelException.Kind.LOST, "end_of_stream", "the transport has ended"));
                    return;
                }
                decoder.feed(bytes, 0, got);
                for (Frame frame = decoder.next(); frame != null; frame = decoder.next()) {
                    on(frame, openings);
                }
                onGarbage(decoder.takeGarbage());
            }
        } catch (IOException e) {
            fail(new ChannelException(ChannelException.Kind.LOST, "read", "cannot read from the guest", e));
        } catch (ChannelException e) {
            fail(e);
        } catch (RuntimeException e) {
            fail(new ChannelException(ChannelException.Kind.VIOLATION, "unexpected", "cannot handle a frame", e));
        }
    }

    /**
     * Handles skipped bytes. Each may have cost the checksum of a whole frame, so an unlimited amount would let a guest
     * occupy a host CPU.
     *
     * @param length the number of bytes skipped
     */
    private void onGarbage(int length) {
        if (length == 0) {
            return;
        }
        lock.lock();
        try {
            if (state == State.GREETING) {
                garbage += length;
                if (garbage > MAX_GARBAGE) {
                    throw violation("garbage");
                }
            } else {
                resync("garbage");
            }
        } finally {
            lock.unlock();
        }
    }

    private boolean isAlive() {
        lock.lock();
        try {
            return state != State.CLOSED;
        } finally {
            lock.unlock();
        }
    }

    static ChannelException violation(String detail) {
        return new ChannelException(
                ChannelException.Kind.VIOLATION, detail, "the guest violated the protocol: " + detail);
    }

    static JsonNode document(byte[] payload) {
        try {
            return Json.parse(payload);
        } catch (IllegalArgumentException e) {
            throw new ChannelException(ChannelException.Kind.VIOLATION, "json", "a frame contains invalid JSON", e);
        }
    }

    private void on(Frame frame, Openings openings) {
        lock.lock();
        try {
            if (state == State.GREETING) {
                if (frame.type() == Frame.HELLO) {
                    onHello(document(frame.payload()));
                }
                return; // any other frame before HELLO was sent before SYNC
            }
            if (state == State.CLOSED) {
                return;
            }
            switch (frame.type()) {
                case Frame.MSG -> messages.onPart(frame.payload());
                case Frame.OPEN -> onOpen(frame, openings);
                case Frame.ACCEPT, Frame.DATA, Frame.CREDIT, Frame.FIN -> onStream(frame);
                case Frame.RESET -> {
                    if (frame.stream() == 0) {
                        resync(document(frame.payload()).path("code").asText("asked"));
                    } else {
                        onStream(frame);
                    }
                }
                case Frame.PING -> {
                    if (frame.payload().length > 64) {
                        throw violation("ping");
                    }
                    control(new Frame(Frame.PONG, 0, frame.payload()));
                }
                case Frame.PONG -> unansweredPings = 0;
                case Frame.HELLO -> {} // answers an older SYNC
                default -> throw violation("frame_type");
            }
        } finally {
            lock.unlock();
        }
    }

    private void onHello(JsonNode document) {
        if (!document.path("sync").asText().equals(sync)) {
            return; // answers an older SYNC
        }
        hello = greeting.check(document);
        nextStreamId = 2;
        lastGuestStreamId = 0;
        messages.begin();
        unansweredPings = 0;
        garbage = 0;
        state = State.OPEN;
        control(new Frame(Frame.WELCOME, 0, Json.bytes(GuestHandshake.welcome(epoch))));
        changed.signalAll();
    }

    /** Recovers from lost frames: both sides drop their streams and repeat the handshake. */
    private void resync(String why) {
        lock.lock();
        try {
            if (state != State.OPEN) {
                return;
            }
            Instant now = Instant.now();
            while (!resyncs.isEmpty() && resyncs.peek().isBefore(now.minus(RESYNC_WINDOW))) {
                resyncs.remove();
            }
            resyncs.add(now);
            if (resyncs.size() > RESYNCS) {
                throw violation("resync_flood");
            }
            log.warn("guest channel resync instance={} why={}", greeting.instanceId(), why);
            dropStreams(new ChannelException(
                    ChannelException.Kind.STREAM_RESET, "resync", "the channel was resynchronized"));
            sendSync();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void onStream(Frame frame) {
        HostStream stream = streams.get(frame.stream());
        if (stream == null) {
            return; // crossed with our RESET or FIN
        }
        switch (frame.type()) {
            case Frame.ACCEPT -> stream.onAccept(document(frame.payload()));
            case Frame.DATA -> {
                if (!stream.onData(frame.payload())) {
                    resetStream(stream, "flow_violation");
                    stream.fail(violation("flow_violation"));
                }
            }
            case Frame.CREDIT -> {
                if (frame.payload().length != 4) {
                    throw violation("credit");
                }
                stream.onCredit(ByteBuffer.wrap(frame.payload()).getInt());
                wakeWriter();
            }
            case Frame.FIN -> stream.onFin();
            case Frame.RESET -> {
                String code = document(frame.payload()).path("code").asText("reset");
                stream.fail(new ChannelException(
                        ChannelException.Kind.STREAM_RESET, code, "the guest closed the stream: " + code));
            }
            default -> throw new IllegalStateException("frame type " + frame.type());
        }
        if (stream.isOver()) {
            streams.remove(stream.id);
        }
    }

    /** Sends RESET for a stream. Called with the lock held. */
    void resetStream(HostStream stream, String code) {
        if (streams.remove(stream.id) != null && state == State.OPEN) {
            control(new Frame(Frame.RESET, stream.id, Json.bytes(Map.of("code", code))));
        }
    }

    private void dropStreams(ChannelException cause) {
        for (HostStream stream : streams.values()) {
            stream.fail(cause);
        }
        streams.clear();
        messages.drop();
    }

    private void onOpen(Frame frame, Openings openings) {
        int id = frame.stream();
        if (id <= lastGuestStreamId || id % 2 == 0) {
            throw violation("stream_id");
        }
        lastGuestStreamId = id;
        HostStream stream = newStream(id);
        String kind = document(frame.payload()).path("kind").asText();
        if (streams.size() > FrameCodec.STREAMS) {
            resetStream(stream, "too_many_streams");
        } else {
            openings.onOpen(stream, kind);
        }
    }

    private HostStream newStream(int id) {
        HostStream stream = new HostStream(this, id, lock.newCondition());
        streams.put(id, stream);
        return stream;
    }

    void accept(HostStream stream, JsonNode params) {
        lock.lock();
        try {
            if (streams.containsKey(stream.id)) {
                stream.onAccept(params);
                control(new Frame(Frame.ACCEPT, stream.id, Json.bytes(params)));
            }
        } finally {
            lock.unlock();
        }
    }

    // ---- called by the owner

    /** Waits until a resync has completed. Called with the lock held. */
    long awaitOpen(long leftNanos) throws InterruptedException {
        long left = leftNanos;
        while (state == State.GREETING) {
            if (left <= 0) {
                throw new ChannelException(
                        ChannelException.Kind.LOST, "resync", "the guest did not complete the resync handshake");
            }
            left = changed.awaitNanos(left);
        }
        requireAlive();
        return left;
    }

    /** Opens a stream and waits until the guest accepts it. */
    HostStream openStream(ObjectNode params, Duration timeout) throws InterruptedException {
        long until = System.nanoTime() + timeout.toNanos();
        HostStream stream;
        lock.lock();
        try {
            awaitOpen(timeout.toNanos());
            if (streams.size() >= FrameCodec.STREAMS) {
                throw new ChannelException(
                        ChannelException.Kind.STREAM_RESET, "busy", "too many streams to this guest");
            }
            stream = newStream(nextStreamId);
            nextStreamId += 2;
            control(new Frame(Frame.OPEN, stream.id, Json.bytes(params)));
        } finally {
            lock.unlock();
        }
        stream.awaitAccepted(until - System.nanoTime());
        return stream;
    }

    // ---- keepalive and shutdown

    private void keepAlive() {
        lock.lock();
        try {
            long left = pingPeriod.toNanos();
            while (state != State.CLOSED) {
                left = changed.awaitNanos(left);
                if (left > 0 || state != State.OPEN) {
                    left = left > 0 ? left : pingPeriod.toNanos();
                    continue;
                }
                if (unansweredPings >= PINGS_MISSED) {
                    fail(new ChannelException(
                            ChannelException.Kind.LOST, "ping", "the guest does not respond to pings"));
                    return;
                }
                unansweredPings++;
                control(new Frame(Frame.PING, 0, new byte[8]));
                left = pingPeriod.toNanos();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }

    static ChannelException handlerFailed(RuntimeException cause) {
        return new ChannelException(ChannelException.Kind.CLOSED, "agent_internal", "a handler failed", cause);
    }

    /** Ends the link; the first cause is kept. */
    void fail(ChannelException cause) {
        lock.lock();
        try {
            if (state == State.CLOSED) {
                return;
            }
            state = State.CLOSED;
            failure = cause;
            dropStreams(cause);
            control.clear();
            writable.signalAll();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        try {
            transport.close();
        } catch (IOException e) {
            log.debug("guest channel close failed instance={}", greeting.instanceId(), e);
        }
    }
}
