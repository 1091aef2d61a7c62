package dev.vt.runtime.qemu;

import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.UnixChannel;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The host's end of a VM's serial port. A virtual thread reads it continuously, so that the guest never blocks, and
 * retains the newest bytes. Thread-safe.
 */
final class SerialPort implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(SerialPort.class);
    private static final int CHUNK = 4096;

    private final UnixChannel line;
    private final byte[] newest = new byte[QemuCommand.CONSOLE_BYTES];
    private long written;
    /** How many of the {@code written} bytes have been delivered to a terminal. */
    private long taken;

    private boolean ended;

    private SerialPort(UnixChannel line) {
        this.line = line;
    }

    static SerialPort open(Path socket) throws IOException {
        SerialPort port = new SerialPort(UnixChannel.connect(socket));
        Thread.ofVirtual().name("serial " + socket).start(port::read);
        return port;
    }

    private void read() {
        byte[] chunk = new byte[CHUNK];
        try {
            for (int n = line.input().read(chunk); n >= 0; n = line.input().read(chunk)) {
                keep(chunk, n);
            }
        } catch (IOException e) {
            log.debug("a serial line ended", e);
        }
        synchronized (this) {
            ended = true;
            notifyAll();
        }
    }

    private synchronized void keep(byte[] bytes, int length) {
        for (int i = 0; i < length; i++) {
            newest[(int) (written++ % newest.length)] = bytes[i];
        }
        notifyAll();
    }

    /** Returns the guest's most recent output. */
    synchronized byte[] newest() {
        return since(0);
    }

    private byte[] since(long position) {
        long from = Math.max(position, written - newest.length);
        ByteArrayOutputStream out = new ByteArrayOutputStream((int) (written - from));
        for (long at = from; at < written; at++) {
            out.write(newest[(int) (at % newest.length)]);
        }
        return out.toByteArray();
    }

    /** Attaches a terminal, which first receives any undelivered output. Closing it leaves the port open. */
    ByteChannelPair terminal() {
        return new Terminal();
    }

    @Override
    public void close() throws IOException {
        line.close();
    }

    private final class Terminal implements ByteChannelPair {
        private boolean closed;
        private final InputStream input = new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                if (length == 0) {
                    return 0;
                }
                synchronized (SerialPort.this) {
                    while (taken == written && !ended && !closed) {
                        try {
                            SerialPort.this.wait();
                        } catch (InterruptedException e) {
                            Thread.currentThread().interrupt();
                            throw new InterruptedIOException("interrupted while reading from a serial port");
                        }
                    }
                    if (closed || taken == written) {
                        return -1;
                    }
                    byte[] fresh = since(taken);
                    int count = Math.min(length, fresh.length);
                    System.arraycopy(fresh, 0, target, offset, count);
                    taken = written - fresh.length + count;
                    return count;
                }
            }
        };

        @Override
        public InputStream input() {
            return input;
        }

        @Override
        public OutputStream output() {
            return line.output();
        }

        @Override
        public void close() {
            synchronized (SerialPort.this) {
                closed = true;
                SerialPort.this.notifyAll();
            }
        }
    }
}
