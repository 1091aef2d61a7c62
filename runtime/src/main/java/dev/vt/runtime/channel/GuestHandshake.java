package dev.vt.runtime.channel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.SavedGuest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Checks the identity and protocol version in a guest's HELLO, and builds the WELCOME reply.
 *
 * @param restoredFrom the saved identity that HELLO may also report until the restored guest has its own; otherwise
 *     null
 */
record GuestHandshake(
        String instanceId, String bootId, @Nullable SavedGuest restoredFrom) {
    private static final int PROTOCOL = GuestChannel.PROTOCOL;
    /** The limit of an init that reports none. */
    private static final long MIN_FREEZE_MS = 5_000;

    private static final long MAX_FREEZE_MS = 30_000;

    /** Returns a copy that accepts only the guest's own identity. */
    GuestHandshake named() {
        return new GuestHandshake(instanceId, bootId, null);
    }

    /** @throws ChannelException {@code HANDSHAKE} or {@code INIT_PROTOCOL} */
    GuestHello check(JsonNode document) {
        GuestHello greeted = new GuestHello(
                document.path("protocol_min").asInt(),
                document.path("protocol_max").asInt(),
                document.path("init_version").asText(),
                document.path("instance_id").asText(),
                document.path("boot_id").asText(),
                document.path("configured").asBoolean(),
                document.path("template").asBoolean(),
                document.path("uptime_ms").asLong(),
                Duration.ofMillis(Math.clamp(document.path("max_freeze_ms").asLong(), MIN_FREEZE_MS, MAX_FREEZE_MS)));
        boolean own =
                greeted.instanceId().equals(instanceId) && greeted.bootId().equals(bootId);
        boolean unnamed = restoredFrom != null
                && greeted.instanceId().equals(restoredFrom.guestId())
                && greeted.bootId().equals(restoredFrom.guestBootId());
        if (!own && !unnamed) {
            throw new ChannelException(
                    ChannelException.Kind.HANDSHAKE, "handshake", "HELLO names another instance or boot");
        }
        if (greeted.protocolMin() > PROTOCOL || greeted.protocolMax() < PROTOCOL) {
            throw new ChannelException(
                    ChannelException.Kind.INIT_PROTOCOL,
                    "init_protocol",
                    "init " + greeted.initVersion() + " supports protocol " + greeted.protocolMin() + " to "
                            + greeted.protocolMax() + ", but this agent uses " + PROTOCOL);
        }
        return greeted;
    }

    static ObjectNode welcome(long epoch) {
        ObjectNode welcome = Json.object();
        welcome.put("protocol", PROTOCOL).put("epoch", epoch).put("unix_ms", System.currentTimeMillis());
        welcome.putObject("limits").put("streams", FrameCodec.STREAMS).put("credit", FrameCodec.CREDIT);
        return welcome;
    }
}
