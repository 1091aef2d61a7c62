package dev.vt.agent.boot;

import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.ExecSession;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An exec session whose input and output are a connection to a VM's VNC server. One thread may send while another receives. */
final class DisplaySession implements ExecSession {
    private static final Logger log = LoggerFactory.getLogger(DisplaySession.class);
    private static final int CHUNK = 32 << 10;

    private final ByteChannelPair server;
    private final byte[] chunk = new byte[CHUNK];
    private volatile boolean closed;
    private boolean exitDelivered;

    DisplaySession(ByteChannelPair server) {
        this.server = server;
    }

    @Override
    public Optional<byte[]> receive() {
        if (exitDelivered) {
            return Optional.empty();
        }
        try {
            int length = server.input().read(chunk);
            if (length > 0) {
                return Optional.of(SessionFrames.output(Arrays.copyOf(chunk, length)));
            }
        } catch (IOException e) {
            log.debug("display disconnected", e);
        }
        if (!closed) {
            throw new ChannelException(ChannelException.Kind.LOST, "lost", "the VM closed its display", null);
        }
        exitDelivered = true;
        return Optional.of(SessionFrames.exit());
    }

    @Override
    public void send(byte[] frame) {
        if (SessionFrames.isEnd(frame)) {
            close();
        } else {
            SessionFrames.writeInput(frame, server);
        }
    }

    @Override
    public void close() {
        closed = true;
        try {
            server.close();
        } catch (IOException e) {
            log.debug("could not close a display connection", e);
        }
    }
}
