package dev.vt.agent.exec;

import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.ExecSession;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends terminal size changes to a guest, at most 30 times a second and always including the last one. Dragging a
 * window produces many sizes, and a program redraws its whole screen for each.
 */
final class WindowSize {
    private static final Logger log = LoggerFactory.getLogger(WindowSize.class);
    private static final Duration MIN_INTERVAL = Duration.ofMillis(34);

    private final ExecSession guest;
    private byte @Nullable [] newest;
    private boolean sending;

    WindowSize(ExecSession guest) {
        this.guest = guest;
    }

    /** @param frame a control frame of type {@code resize} */
    synchronized void set(byte[] frame) {
        newest = frame;
        if (!sending) {
            sending = true;
            Thread.ofVirtual().name("exec-resize").start(this::sendPending);
        }
    }

    private void sendPending() {
        try {
            for (byte[] frame = take(); frame != null; frame = take()) {
                guest.send(frame);
                Thread.sleep(MIN_INTERVAL);
            }
        } catch (ChannelException e) {
            log.debug("terminal not resized detail={}", e.detail(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized byte @Nullable [] take() {
        byte[] frame = newest;
        newest = null;
        sending = frame != null;
        return frame;
    }
}
