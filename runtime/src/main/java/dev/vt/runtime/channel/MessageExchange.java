package dev.vt.runtime.channel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges the JSON messages of a {@link Link}: the host's requests and their replies, and the guest's notifications.
 * Guarded by the link's lock.
 */
final class MessageExchange {
    static final int MESSAGE_BYTES = 1 << 20;
    private static final int STATUS_QUEUE = 256;

    private final Link link;
    private final ByteArrayOutputStream message = new ByteArrayOutputStream();
    private final Map<Long, JsonNode> acks = new HashMap<>();
    private final List<Long> awaitedAcks = new ArrayList<>();
    private final Queue<JsonNode> notifications = new ArrayDeque<>();
    private long nextMessageId = 1;

    MessageExchange(Link link) {
        this.link = link;
    }

    // ---- called by the reader with the lock held

    /** Discards a partial message from before the handshake. */
    void begin() {
        message.reset();
    }

    /** Stops expecting replies. Those already received are kept, because their callers may not have read them yet. */
    void drop() {
        awaitedAcks.clear();
    }

    /** Handles one frame of a message. A frame of maximum length means that another follows. */
    void onPart(byte[] payload) {
        if (message.size() + payload.length > MESSAGE_BYTES) {
            throw Link.violation("message_too_large");
        }
        message.writeBytes(payload);
        if (payload.length == FrameCodec.MAX_PAYLOAD) {
            return;
        }
        byte[] whole = message.toByteArray();
        message.reset();
        JsonNode document = Link.document(whole);
        switch (document.path("type").asText()) {
            case "ack" -> {
                long id = document.path("id").asLong();
                if (awaitedAcks.contains(id)) {
                    acks.put(id, document);
                    link.changed.signalAll();
                }
            }
            case "status", "metrics" -> {
                if (notifications.size() >= STATUS_QUEUE) {
                    throw Link.violation("status_flood");
                }
                notifications.add(document);
                link.changed.signalAll();
            }
            default -> throw Link.violation("message_type");
        }
    }

    // ---- called by the owner; these take the lock

    /** Waits for the guest's next notification. Returns null once the link has ended and all are delivered. */
    @Nullable
    JsonNode nextNotification() throws InterruptedException {
        link.lock.lock();
        try {
            while (notifications.isEmpty() && link.failure() == null) {
                link.changed.await();
            }
            return notifications.poll();
        } finally {
            link.lock.unlock();
        }
    }

    void acknowledge(long id) {
        link.lock.lock();
        try {
            if (link.isOpen()) {
                send(Json.object().put("type", "ack").put("id", id).put("ok", true));
            }
        } finally {
            link.lock.unlock();
        }
    }

    private void send(ObjectNode document) {
        byte[] bytes = Json.bytes(document);
        if (bytes.length > MESSAGE_BYTES) {
            throw new IllegalArgumentException("message of " + bytes.length + " bytes");
        }
        int at = 0;
        int part;
        do {
            part = Math.min(FrameCodec.MAX_PAYLOAD, bytes.length - at);
            link.control(new Frame(Frame.MSG, 0, Arrays.copyOfRange(bytes, at, at + part)));
            at += part;
        } while (part == FrameCodec.MAX_PAYLOAD);
    }

    /** Sends a message and waits for its reply. */
    JsonNode request(ObjectNode document, Duration timeout) throws InterruptedException {
        link.lock.lock();
        try {
            long left = link.awaitOpen(timeout.toNanos());
            long id = nextMessageId++;
            awaitedAcks.add(id);
            send(document.put("id", id));
            return awaitAnswer(id, document.path("type").asText(), left);
        } finally {
            link.lock.unlock();
        }
    }

    private JsonNode awaitAnswer(long id, String type, long timeoutNanos) throws InterruptedException {
        try {
            for (long left = timeoutNanos; ; left = link.changed.awaitNanos(left)) {
                JsonNode answer = acks.get(id);
                if (answer != null) {
                    return answer;
                }
                link.requireAlive();
                if (left <= 0 || !awaitedAcks.contains(id)) {
                    throw new ChannelException(ChannelException.Kind.LOST, "no_answer", "no answer to " + type);
                }
            }
        } finally {
            awaitedAcks.remove(id);
            acks.remove(id);
        }
    }

    /** Sends a message without waiting for a reply. */
    void post(ObjectNode document) {
        link.lock.lock();
        try {
            link.requireAlive();
            if (!link.isOpen()) {
                throw new ChannelException(ChannelException.Kind.LOST, "resync", "the channel is resynchronizing");
            }
            send(document.put("id", nextMessageId++));
        } finally {
            link.lock.unlock();
        }
    }
}
