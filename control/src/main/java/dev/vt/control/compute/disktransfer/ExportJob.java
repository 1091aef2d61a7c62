package dev.vt.control.compute.disktransfer;

import dev.vt.api.node.DiskConversion;
import dev.vt.control.compute.disktransfer.DiskExport.Status;
import dev.vt.control.compute.disktransfer.TransferFailure.Reason;
import dev.vt.control.compute.exec.InstanceCommands;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.framework.http.Reply;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Converts a disk on its node, and retains the result there for one download, which a request thread reads. */
final class ExportJob extends Transfer {
    private static final Duration DOWNLOAD_TIMEOUT = Duration.ofMinutes(15);

    private record Ready(DiskConversion.Result result, CheckedFile file) {}

    private final InstanceCommands commands;
    private final Node node;
    private final DiskConversion request;
    private final String vmId;
    private final String fileName;
    private final CountDownLatch opened = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile int convertedPercent;
    private volatile @Nullable Ready ready;

    ExportJob(String id, InstanceCommands commands, Node node, DiskConversion request, String vmId, String fileName) {
        super(id);
        this.commands = commands;
        this.node = node;
        this.request = request;
        this.vmId = vmId;
        this.fileName = fileName;
    }

    @Override
    void work() throws IOException, InterruptedException {
        try (NodeConversion conversion =
                NodeConversion.start(commands, node, request, InstanceCommands.Input.NONE, this::hasEnded)) {
            DiskConversion.Result result = conversion.await(percent -> convertedPercent = percent);
            CheckedFile file = new CheckedFile(conversion.file(), result.fileBytes(), null);
            ready = new Ready(result, file);
            if (!opened.await(DOWNLOAD_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw abandoned("the file was not downloaded within " + DOWNLOAD_TIMEOUT.toMinutes() + " minutes");
            }
            // The conversion's timeout bounds the download, and so this wait.
            closed.await();
            if (file.sha256() == null) {
                throw abandoned("the download stopped after " + file.bytes() + " bytes");
            }
        }
    }

    private static TransferException abandoned(String detail) {
        return new TransferException(Reason.ABANDONED, detail, "start the export again");
    }

    String vmId() {
        return vmId;
    }

    /** @throws ProblemException {@code invalid_state} unless the file is ready */
    Reply download() {
        return new Reply.Download(fileName, requireReady().result().fileBytes(), this::open);
    }

    private synchronized InputStream open() {
        CheckedFile file = requireReady().file();
        opened.countDown();
        return new FilterInputStream(file) {
            @Override
            public void close() {
                closed.countDown();
            }
        };
    }

    private Ready requireReady() {
        Ready now = ready;
        if (now == null || view().status() != Status.READY) {
            throw new ProblemException(Problem.of(
                    ErrorCode.INVALID_STATE, "an export can be downloaded only once, while its status is ready"));
        }
        return now;
    }

    @Override
    DiskExport view() {
        boolean ended = hasEnded();
        TransferFailure failure = failure();
        Ready now = ready;
        if (now == null) {
            Status status = failure == null ? Status.CONVERTING : Status.FAILED;
            return new DiskExport(id(), vmId, status, fileName, convertedPercent, null, null, failure);
        }
        Status running = opened.getCount() == 0 ? Status.SENDING : Status.READY;
        long bytes = now.result().fileBytes();
        return new DiskExport(
                id(),
                vmId,
                failure != null ? Status.FAILED : ended ? Status.SUCCEEDED : running,
                fileName,
                Math.clamp(100 * now.file().bytes() / Math.max(1, bytes), 0, 100),
                bytes,
                now.result().sha256(),
                failure);
    }
}
