package dev.vt.cli.copy;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliException;
import dev.vt.cli.exec.ExecOptions;
import dev.vt.cli.json.Doc;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Connects an exec session to local work on a virtual thread. A local failure is reported first, because it also fails the session. */
final class Transfers {
    private static final int BUFFER = 1 << 16;

    @FunctionalInterface
    interface Local<S> {
        void use(S stream) throws IOException;
    }

    private Transfers() {}

    /** Returns the remote exit code. */
    static int send(Session session, Doc grant, Local<DataOutputStream> writer, OutputStream reply)
            throws IOException, InterruptedException {
        Pipe pipe = Pipe.open();
        AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
        Thread _ = start(pipe.sink(), failure, sink -> {
            var out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(sink), BUFFER));
            writer.use(out);
            out.flush();
        });
        try (InputStream in = Channels.newInputStream(pipe.source())) {
            int code = ExecOptions.transfer(session, grant, in, reply);
            check(failure.get());
            return code;
        }
    }

    /** Returns the remote exit code. */
    static int receive(Session session, Doc grant, Local<DataInputStream> reader)
            throws IOException, InterruptedException {
        Pipe pipe = Pipe.open();
        AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
        Thread local = start(
                pipe.source(),
                failure,
                source -> reader.use(
                        new DataInputStream(new BufferedInputStream(Channels.newInputStream(source), BUFFER))));
        int code;
        try (OutputStream out = Channels.newOutputStream(pipe.sink())) {
            code = ExecOptions.save(session, grant, out);
        } catch (CliException e) {
            check(failure.get() instanceof EOFException ? null : failure.get());
            throw e;
        } finally {
            local.join();
        }
        check(code == 0 ? failure.get() : null);
        return code;
    }

    /** Records a failure before it closes its end of the pipe. */
    private static <C extends Closeable> Thread start(
            C end, AtomicReference<@Nullable Exception> failure, Local<C> work) {
        return Thread.ofVirtual().name("copy").start(() -> {
            try (end) {
                try {
                    work.use(end);
                } catch (IOException | RuntimeException e) {
                    failure.set(e);
                }
            } catch (IOException e) {
                failure.compareAndSet(null, e);
            }
        });
    }

    private static void check(@Nullable Exception failure) throws IOException {
        if (failure != null) {
            throw failure instanceof IOException known ? known : new IOException(failure.getMessage(), failure);
        }
    }
}
