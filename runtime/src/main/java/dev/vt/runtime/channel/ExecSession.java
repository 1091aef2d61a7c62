package dev.vt.runtime.channel;

import java.util.Optional;

/**
 * An exec session in a guest. Byte 0 of each frame is its type. One thread may send while another receives. Output is
 * never dropped: a slow receiver blocks the process.
 */
public interface ExecSession extends AutoCloseable {
    /**
     * The next frame: 0x02 stdout, 0x03 stderr (at most 16 KiB each), and last 0x11
     * {@code {"exit_code":0,"reason":"exited"}} or {@code {"exit_code":137,"signal":"KILL","reason":"killed"}}.
     *
     * @return empty after the exit frame
     * @throws ChannelException if the channel was lost first
     */
    Optional<byte[]> receive() throws InterruptedException;

    /**
     * Sends 0x01 stdin or 0x10 control ({@code {"type":"resize","cols":80,"rows":24}}, {@code {"type":"signal","signal":"INT"}},
     * {@code {"type":"eof"}}, {@code {"type":"close"}}), at most 64 KiB; blocks while the process does not read. Sending to
     * a session that has ended does nothing.
     *
     * @throws IllegalArgumentException if the frame is empty, larger, or of another type
     * @throws ChannelException if the channel was lost
     */
    void send(byte[] frame) throws InterruptedException;

    /** Ends the session. The whole process group gets HUP immediately, TERM after 5 s and KILL after 30 s. */
    @Override
    void close();
}
