package dev.vt.control.compute.disktransfer;

import dev.vt.api.node.DiskConversion;
import dev.vt.api.node.DiskConversion.Report;
import dev.vt.control.compute.disktransfer.TransferFailure.Reason;
import dev.vt.control.compute.exec.InstanceCommands;
import dev.vt.control.fleet.node.Node;
import dev.vt.kernel.Json;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/** The server's side of a {@link DiskConversion}. Closing it deletes the node's files. One thread uses it at a time. */
final class NodeConversion implements Closeable {
    private static final Duration TIMEOUT = Duration.ofHours(24);
    private static final int MAX_LINE_BYTES = 4096;

    private final Node node;
    private final InputStream output;

    private NodeConversion(Node node, InputStream output) {
        this.node = node;
        this.output = output;
    }

    /**
     * Returns once the node has accepted the request. The input is not used before that.
     *
     * @throws TransferException if the node does not accept it
     */
    static NodeConversion start(
            InstanceCommands commands,
            Node node,
            DiskConversion request,
            InstanceCommands.Input input,
            BooleanSupplier abandoned) {
        CompletableFuture<Boolean> accepted = new CompletableFuture<>();
        InstanceCommands.Command command = new InstanceCommands.Command(
                List.of(new String(Json.bytes(request), StandardCharsets.UTF_8)),
                Map.of(),
                stdin -> {
                    if (accepted.join()) {
                        input.writeTo(stdin);
                    }
                },
                TIMEOUT);
        try {
            NodeConversion conversion =
                    new NodeConversion(node, commands.start(node.id(), DiskConversion.TARGET, command, abandoned));
            try {
                conversion.next();
                accepted.complete(true);
                return conversion;
            } catch (IOException | RuntimeException e) {
                conversion.close();
                throw e;
            }
        } catch (IOException e) {
            throw failed(
                    node,
                    e.getMessage() + "; its agent may be stopped, or older than the server",
                    "vt nodes describe " + node.name());
        } finally {
            accepted.complete(false);
        }
    }

    /** @throws TransferException if the conversion fails */
    DiskConversion.Result await(IntConsumer percent) throws IOException {
        for (Report report = next(); ; report = next()) {
            percent.accept(Math.clamp(report.percent(), 0, 100));
            if (report.result() != null) {
                return report.result();
            }
        }
    }

    /** Returns the qcow2 file, after {@link #await}. It ends normally only if the node has sent all of it. */
    InputStream file() {
        return output;
    }

    private Report next() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = output.read(); next != '\n'; next = output.read()) {
            if (next < 0 || line.size() == MAX_LINE_BYTES) {
                throw new IOException("the node sent an incomplete report");
            }
            line.write(next);
        }
        Report report = Json.read(line.toByteArray(), Report.class);
        DiskConversion.Failure failure = report.failure();
        if (failure != null) {
            throw failure.refused()
                    ? new TransferException(Reason.DISK_REFUSED, failure.message(), failure.fix())
                    : failed(node, failure.message(), failure.fix());
        }
        return report;
    }

    private static TransferException failed(Node node, String cause, String hint) {
        return new TransferException(
                Reason.CONVERSION_FAILED, "node " + node.name() + " cannot convert the disk: " + cause, hint);
    }

    @Override
    public void close() throws IOException {
        output.close();
    }
}
