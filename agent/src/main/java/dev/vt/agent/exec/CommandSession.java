package dev.vt.agent.exec;

import dev.vt.agent.actor.Timeline;
import dev.vt.api.proto.OpenExec;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.ExecRequest;
import dev.vt.runtime.channel.ExecSession;
import dev.vt.runtime.channel.GuestChannel;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An exec session that runs a command in a guest. The thread that calls {@link #run} copies the command's output to a
 * {@link SessionOutput}. Each client connection has one thread for output and one for input.
 */
final class CommandSession implements NodeSession {
    private static final Logger log = LoggerFactory.getLogger(CommandSession.class);
    private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(10);
    private static final long POLL_INTERVAL_MS = 500;

    private final OpenExec request;
    private final Optional<GuestChannel> channel;
    private final ServerCall first;
    private final Timeline timeline;
    private final SessionOutput output;
    private volatile @Nullable ExecSession guest;
    private volatile Instant lastTraffic;
    private final AtomicLong bytesIn = new AtomicLong();
    /** Whether a client has received the exit frame. */
    private boolean served;

    CommandSession(OpenExec request, Optional<GuestChannel> channel, ServerCall first, Timeline timeline) {
        this.request = request;
        this.channel = channel;
        this.first = first;
        this.timeline = timeline;
        this.output = new SessionOutput(request.getResumeGraceS() > 0);
        this.lastTraffic = timeline.instant();
    }

    @Override
    public void run() {
        Thread client = Thread.ofVirtual()
                .name("exec-client/" + request.getExecId())
                .start(() -> serve(first, output.attach(0), false));
        try {
            if (channel.isEmpty()) {
                end("instance_stopped");
            } else {
                relay(channel.get());
            }
            client.join();
            watch();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            output.close();
            closeGuest();
        }
    }

    private void relay(GuestChannel to) throws InterruptedException {
        ExecSession opened;
        try {
            opened = to.openExec(
                    new ExecRequest(
                            request.getArgvList(),
                            request.getTty(),
                            Math.max(1, request.getCols()),
                            Math.max(1, request.getRows()),
                            request.getEnvMap(),
                            request.getStdin()),
                    OPEN_TIMEOUT);
        } catch (ChannelException e) {
            log.warn("could not open exec session exec={} detail={}", request.getExecId(), e.detail(), e);
            end(e.kind() == ChannelException.Kind.STREAM_RESET ? e.detail() : "instance_stopped");
            return;
        }
        synchronized (this) {
            guest = opened;
            notifyAll();
        }
        Thread.ofVirtual().name("exec-limit/" + request.getExecId()).start(this::watchLimits);
        try {
            for (Optional<byte[]> frame = opened.receive(); frame.isPresent(); frame = opened.receive()) {
                lastTraffic = timeline.instant();
                if (frame.get()[0] == ExecFrames.EXIT) {
                    output.finish(frame.get(), bytesIn.get());
                } else {
                    output.put(frame.get());
                }
            }
            end("exited");
        } catch (ChannelException e) {
            end("instance_stopped");
        }
    }

    /** Waits out the resume grace period, so that a disconnected client can still fetch the command's last output. */
    private synchronized void watch() throws InterruptedException {
        while (!served && request.getResumeGraceS() > 0 && !isGraceExpired()) {
            wait(POLL_INTERVAL_MS);
        }
    }

    private boolean isGraceExpired() {
        Instant since = output.disconnectedSince();
        return since != null && !timeline.instant().isBefore(since.plusSeconds(request.getResumeGraceS()));
    }

    @Override
    public void resume(ServerCall call, long receivedBytes) {
        serve(call, output.attach(receivedBytes), true);
    }

    /** Serves one client connection until it drops or has received the exit frame. */
    private void serve(ServerCall call, SessionOutput.Replay replay, boolean again) {
        AtomicBoolean ended = new AtomicBoolean();
        Thread input = Thread.ofVirtual()
                .name("exec-in/" + request.getExecId())
                .start(() -> ended.set(forwardInput(call, replay.reader())));
        try {
            if (again) {
                call.send(ExecFrames.welcome(replay));
            }
            for (byte[] frame = output.take(replay.reader()); frame != null; frame = output.take(replay.reader())) {
                if (frame[0] == ExecFrames.EXIT) {
                    call.exit(frame);
                    // The server half-closes once it has the frame. If it crashes first, the call fails instead.
                    if (request.getResumeGraceS() > 0) {
                        input.join(OPEN_TIMEOUT);
                    }
                    synchronized (this) {
                        served |= ended.get();
                        notifyAll();
                    }
                    return;
                }
                call.send(frame);
            }
            call.cancel();
        } catch (IOException e) {
            log.debug("exec call disconnected exec={}", request.getExecId(), e);
            onClientDisconnect(replay.reader());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** @return whether the server closed the call cleanly */
    private boolean forwardInput(ServerCall call, int reader) {
        try {
            ExecSession to = awaitGuest();
            WindowSize window = to == null ? null : new WindowSize(to);
            for (byte[] frame = call.read(); frame != null; frame = call.read()) {
                lastTraffic = timeline.instant();
                if (to != null && window != null) {
                    pass(frame, to, window);
                }
            }
            return true;
        } catch (ChannelException e) {
            log.debug("guest disconnected exec={}", request.getExecId(), e);
        } catch (IOException e) {
            log.debug("exec call disconnected exec={}", request.getExecId(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            onClientDisconnect(reader);
        }
        return false;
    }

    /** Forwards input and control frames to the guest. Pings and other frames between client and server are dropped. */
    private void pass(byte[] frame, ExecSession to, WindowSize window) throws InterruptedException {
        if (ExecFrames.isInput(frame)) {
            to.send(frame);
            bytesIn.addAndGet(frame.length - 1);
        } else if (ExecFrames.isControl(frame, "resize")) {
            window.set(frame);
        } else if (ExecFrames.isControl(frame, "signal", "eof", "close")) {
            to.send(frame);
        }
    }

    /** Waits for the guest's session. Returns null if it will not be opened. */
    private synchronized @Nullable ExecSession awaitGuest() throws InterruptedException {
        while (guest == null && !output.isFinished()) {
            wait(POLL_INTERVAL_MS);
        }
        return guest;
    }

    /** Ends the command when its client disconnects, unless the session can be resumed. */
    private void onClientDisconnect(int reader) {
        if (output.detach(reader, timeline.instant()) && request.getResumeGraceS() == 0) {
            end("client_disconnect");
        }
    }

    private void watchLimits() {
        Instant begun = timeline.instant();
        while (!output.isFinished()) {
            Instant now = timeline.instant();
            if (request.getMaxDurationS() > 0 && now.isAfter(begun.plusSeconds(request.getMaxDurationS()))) {
                end("timeout");
            } else if (request.getIdleS() > 0 && now.isAfter(lastTraffic.plusSeconds(request.getIdleS()))) {
                end("idle");
            } else if (isGraceExpired()) {
                end("client_disconnect");
            }
            try {
                Thread.sleep(POLL_INTERVAL_MS);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    @Override
    public void end(String reason) {
        output.finish(ExecFrames.exit(reason), bytesIn.get());
        closeGuest();
    }

    private void closeGuest() {
        ExecSession open = guest;
        if (open != null) {
            open.close();
        }
    }
}
