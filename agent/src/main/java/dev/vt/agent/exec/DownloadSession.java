package dev.vt.agent.exec;

import dev.vt.api.proto.OpenExec;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A session whose output is a file that this node produces: the tar archive of a volume snapshot, a converted disk, or the result of an upload. It
 * exits with 0 only if the output is complete. A platform thread writes it, and the thread that calls {@link #run} enforces the time limit.
 */
final class DownloadSession implements NodeSession {
    private static final Logger log = LoggerFactory.getLogger(DownloadSession.class);
    private static final int FRAME_BYTES = 32 << 10;

    /** Writes the output of a session. */
    @FunctionalInterface
    interface Producer {
        void write(InputStream input, OutputStream output) throws IOException, InterruptedException;
    }

    private final SessionInput input = new SessionInput();
    private final OpenExec request;
    private final ServerCall call;
    private final Thread writer;
    private volatile @Nullable String endReason;

    DownloadSession(OpenExec request, Producer producer, ServerCall call) {
        this.request = request;
        this.call = call;
        this.writer = Thread.ofPlatform()
                .daemon()
                .name("download/" + request.getExecId())
                .unstarted(() -> write(producer));
    }

    @Override
    public void run() {
        writer.start();
        Thread.ofVirtual().name("download-in/" + request.getExecId()).start(this::awaitDisconnect);
        try {
            if (!writer.join(Duration.ofSeconds(request.getMaxDurationS()))) {
                end("timeout");
                writer.join();
            }
        } catch (InterruptedException e) {
            end("killed");
            Thread.currentThread().interrupt();
        }
    }

    private void awaitDisconnect() {
        try {
            for (byte[] frame = call.read(); frame != null; frame = call.read()) {
                if (request.getStdin() && ExecFrames.isInput(frame)) {
                    input.add(frame);
                } else if (request.getStdin() && ExecFrames.isControl(frame, "eof")) {
                    input.finish();
                }
            }
        } catch (IOException | InterruptedException e) {
            log.debug("download call disconnected exec={}", request.getExecId(), e);
        }
        end("client_disconnect");
    }

    private void write(Producer producer) {
        String failure = "";
        try {
            producer.write(input, new BufferedOutputStream(new Frames(), FRAME_BYTES));
        } catch (IOException | InterruptedException | RuntimeException e) {
            log.info("download failed exec={} target={}", request.getExecId(), request.getInstanceId(), e);
            failure = e.getMessage() + "\n";
        }
        input.close();
        String reason = endReason;
        // An interrupt from end() must not keep the exit frame from being sent.
        Thread.interrupted();
        try {
            if (reason == null && !failure.isEmpty()) {
                byte[] text = failure.getBytes(StandardCharsets.UTF_8);
                call.send(ExecFrames.output(ExecFrames.STDERR, text, 0, text.length));
            }
            call.exit(reason != null ? ExecFrames.exit(reason) : ExecFrames.exited(failure.isEmpty() ? 0 : 1));
        } catch (IOException e) {
            log.debug("exit frame not sent exec={}", request.getExecId(), e);
        }
    }

    @Override
    public void resume(ServerCall again, long receivedBytes) {
        again.cancel();
    }

    @Override
    public void end(String reason) {
        endReason = reason;
        writer.interrupt();
    }

    private final class Frames extends OutputStream {
        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int done = 0; done < length; done += FRAME_BYTES) {
                if (endReason != null) {
                    throw new IOException("the session has ended");
                }
                call.send(ExecFrames.output(
                        ExecFrames.STDOUT, bytes, offset + done, Math.min(FRAME_BYTES, length - done)));
            }
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }
    }
}
