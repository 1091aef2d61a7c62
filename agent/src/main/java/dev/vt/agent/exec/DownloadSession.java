package dev.vt.agent.exec;

import dev.vt.agent.volume.SnapshotArchives;
import dev.vt.api.proto.OpenExec;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A session whose output is the tar archive of a volume snapshot. It exits with 0 only if the archive is complete. A
 * platform thread writes the archive, and the thread that calls {@link #run} enforces the time limit.
 */
final class DownloadSession implements NodeSession {
    private static final Logger log = LoggerFactory.getLogger(DownloadSession.class);
    private static final int FRAME_BYTES = 32 << 10;

    private final OpenExec request;
    private final ServerCall call;
    private final Thread writer;
    private volatile @Nullable String endReason;

    DownloadSession(OpenExec request, SnapshotArchives archives, ServerCall call) {
        this.request = request;
        this.call = call;
        this.writer = Thread.ofPlatform()
                .daemon()
                .name("download/" + request.getExecId())
                .unstarted(() -> write(archives));
    }

    /** Returns whether the target of a session is a snapshot instead of an instance or a VM. */
    static boolean handles(OpenExec request) {
        return request.getInstanceId().startsWith("snap_");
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
            while (call.read() != null) {
                log.trace("download ignores input exec={}", request.getExecId());
            }
        } catch (IOException e) {
            log.debug("download call disconnected exec={}", request.getExecId(), e);
        }
        end("client_disconnect");
    }

    private void write(SnapshotArchives archives) {
        String failure = "";
        try {
            archives.write(
                    request.getInstanceId(), request.getExecId(), new BufferedOutputStream(new Frames(), FRAME_BYTES));
        } catch (IOException | InterruptedException | RuntimeException e) {
            log.info("download failed exec={} snapshot={}", request.getExecId(), request.getInstanceId(), e);
            failure = e.getMessage() + "\n";
        }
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
