package dev.vt.agent.exec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.agent.actor.Timeline;
import dev.vt.agent.pool.DiskConverter;
import dev.vt.agent.volume.SnapshotArchives;
import dev.vt.agent.volume.VolumeUploads;
import dev.vt.api.node.DiskConversion;
import dev.vt.api.proto.NodePlaneGrpc.NodePlaneBlockingV2Stub;
import dev.vt.api.proto.OpenExec;
import dev.vt.kernel.Json;
import dev.vt.runtime.channel.GuestChannel;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and ends exec sessions. Each session runs on its own virtual threads. Thread-safe. */
public final class ExecRelay {
    private static final Logger log = LoggerFactory.getLogger(ExecRelay.class);
    private static final int MAX_SESSIONS = 256;

    private final Function<String, Optional<GuestChannel>> guests;
    private final SnapshotArchives archives;
    private final VolumeUploads uploads;
    private final DiskConverter converter;
    private final Timeline timeline;
    private final Map<String, NodeSession> sessions = new ConcurrentHashMap<>();

    /** @param guests looks up the channel of a running instance or VM by id */
    public ExecRelay(
            Function<String, Optional<GuestChannel>> guests,
            SnapshotArchives archives,
            VolumeUploads uploads,
            DiskConverter converter,
            Timeline timeline) {
        this.archives = archives;
        this.uploads = uploads;
        this.converter = converter;
        this.guests = guests;
        this.timeline = timeline;
    }

    /** Calls the server back on a new thread. The server always receives exactly one exit frame. */
    public void open(OpenExec request, NodePlaneBlockingV2Stub plane) {
        Thread.ofVirtual().name("exec/" + request.getExecId()).start(() -> {
            try {
                ServerCall call = ServerCall.dial(plane, request.getExecId());
                if (request.getResume()) {
                    resume(request, call);
                } else {
                    run(request, call);
                }
            } catch (IOException e) {
                log.info("exec call ended exec={}", request.getExecId(), e);
            }
        });
    }

    private void run(OpenExec request, ServerCall call) throws IOException {
        String id = request.getExecId();
        NodeSession session = session(request, call);
        if (sessions.size() >= MAX_SESSIONS || sessions.putIfAbsent(id, session) != null) {
            log.warn("exec refused exec={}", id);
            call.exit(ExecFrames.exit("killed"));
            return;
        }
        // The server audits the sessions of users, and polls each managed database this way.
        log.debug("exec started exec={} instance={} ports={}", id, request.getInstanceId(), request.getPortsList());
        try {
            session.run();
        } finally {
            sessions.remove(id);
            log.debug("exec ended exec={}", id);
        }
    }

    private NodeSession session(OpenExec request, ServerCall call) {
        String id = request.getExecId();
        String target = request.getInstanceId();
        if (target.startsWith("snap_")) {
            return new DownloadSession(request, (_, output) -> archives.write(target, id, output), call);
        }
        if (target.startsWith("vol_")) {
            return new DownloadSession(
                    request,
                    (input, output) -> {
                        output.write((uploads.fill(target, input) ? "filled\n" : "unchanged\n").getBytes(UTF_8));
                        output.flush();
                    },
                    call);
        }
        if (target.equals(DiskConversion.TARGET)) {
            return new DownloadSession(
                    request,
                    (input, output) -> converter.convert(
                            id, Json.read(request.getArgvBytes(0).toByteArray(), DiskConversion.class), input, output),
                    call);
        }
        return request.getPortsCount() > 0
                ? new ForwardSession(request, guests, call, timeline)
                : new CommandSession(request, guests.apply(target), call, timeline);
    }

    private void resume(OpenExec request, ServerCall call) throws IOException {
        NodeSession session = sessions.get(request.getExecId());
        if (session == null) {
            // The grace period has expired, or the agent has restarted.
            call.exit(ExecFrames.exit("client_disconnect"));
            return;
        }
        log.info("exec resumed exec={}", request.getExecId());
        session.resume(call, request.getReceivedBytes());
    }

    /** Ends a session within two seconds. */
    public void revoke(String execId, String endReason) {
        NodeSession session = sessions.get(execId);
        if (session != null) {
            session.end(endReason.isEmpty() ? "operator_revoked" : endReason);
        }
    }
}
