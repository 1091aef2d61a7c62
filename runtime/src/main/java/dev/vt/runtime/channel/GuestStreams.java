package dev.vt.runtime.channel;

import dev.vt.kernel.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the streams that the guest opens, each on its own virtual thread. The thread list is guarded by the link's
 * lock.
 */
final class GuestStreams {
    private static final Logger log = LoggerFactory.getLogger(GuestStreams.class);

    private final Link link;
    private final String instanceId;
    private final GuestEvents events;
    private final List<Thread> threads = new ArrayList<>();

    GuestStreams(Link link, String instanceId, GuestEvents events) {
        this.link = link;
        this.instanceId = instanceId;
        this.events = events;
    }

    /** Called with the lock held. */
    void onOpen(HostStream stream, String kind) {
        threads.removeIf(thread -> !thread.isAlive());
        String name = "guest-channel-" + instanceId + "-" + kind;
        boolean taken = threads.stream().anyMatch(t -> t.getName().equals(name));
        if (taken && kind.equals("secrets")) {
            link.resetStream(stream, "busy");
            return;
        }
        switch (kind) {
            case "log" -> serve(name, () -> new LogReceiver(stream, events).run(link));
            case "secrets" -> serve(name, () -> giveSecrets(stream));
            default -> link.resetStream(stream, "unknown_kind");
        }
    }

    private interface Service {
        void run() throws InterruptedException;
    }

    private void serve(String name, Service service) {
        // A log stream from before a resync may still be delivering records. Wait for it, to keep them in order.
        List<Thread> earlier =
                threads.stream().filter(t -> t.getName().equals(name)).toList();
        threads.add(Thread.ofVirtual().name(name).start(() -> {
            try {
                for (Thread thread : earlier) {
                    thread.join();
                }
                service.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (ChannelException e) {
                log.debug("guest stream ended instance={} stream={} detail={}", instanceId, name, e.detail());
            } catch (RuntimeException e) {
                link.fail(Link.handlerFailed(e));
            }
        }));
    }

    private void giveSecrets(HostStream stream) throws InterruptedException {
        byte[] file;
        try {
            file = events.secrets();
        } catch (SecretsUnavailableException e) {
            stream.reset(e.detail());
            return;
        }
        try {
            stream.sensitive = true;
            link.accept(stream, Json.object().put("size_bytes", file.length));
            for (int at = 0; at < file.length; at += FrameCodec.SLICE) {
                stream.send(Arrays.copyOfRange(file, at, Math.min(file.length, at + FrameCodec.SLICE)));
            }
            stream.end();
            while (stream.receive().isPresent()) {
                // discard input until the guest closes the stream
            }
        } finally {
            Arrays.fill(file, (byte) 0);
        }
    }

    /** Waits until everything that was received has been delivered. */
    void drain(Duration each) throws InterruptedException {
        for (Thread thread : running()) {
            thread.join(each);
        }
    }

    /** Like {@link #drain}, for log streams only. Safe to call from the log handler. */
    void drainLogs(Duration each) throws InterruptedException {
        for (Thread thread : running()) {
            if (thread.getName().endsWith("-log") && !thread.equals(Thread.currentThread())) {
                thread.join(each);
            }
        }
    }

    private List<Thread> running() {
        link.lock.lock();
        try {
            return List.copyOf(threads);
        } finally {
            link.lock.unlock();
        }
    }
}
