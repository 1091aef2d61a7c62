package dev.vt.runtime.channel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.SavedGuest;
import dev.vt.runtime.VolumeBinds;
import java.io.ByteArrayOutputStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@link GuestChannel} with the messages and streams of a {@link Link}. One virtual thread, the dispatcher,
 * calls {@link GuestEvents#status}; each stream that the guest opens has a thread in {@link GuestStreams}.
 */
final class HostChannel implements GuestChannel {
    private static final Logger log = LoggerFactory.getLogger(HostChannel.class);
    private static final SecureRandom RANDOM = new SecureRandom();
    static final Duration PING_PERIOD = Duration.ofSeconds(10);
    private static final int RESEED_BYTES = 64;
    private static final Duration DRAIN = Duration.ofSeconds(10);
    private static final Duration CLOCK_TIMEOUT = Duration.ofSeconds(30);

    private final Link link;
    private final GuestStreams guestStreams;
    private final GuestClock clock;
    private final String instanceId;
    private final GuestEvents events;
    /** Whether opening has succeeded, after which the end of the channel is reported as an event. */
    private volatile boolean handedOver;

    private HostChannel(Link link, String instanceId, GuestEvents events) {
        this.link = link;
        this.instanceId = instanceId;
        this.events = events;
        this.guestStreams = new GuestStreams(link, instanceId, events);
        this.clock = new GuestClock(
                instanceId, message -> link.messages().request(message, CLOCK_TIMEOUT), InstantSource.system());
    }

    static HostChannel open(
            ByteChannelPair transport,
            String instanceId,
            String bootId,
            long epoch,
            Duration deadline,
            GuestEvents events,
            Duration pingPeriod)
            throws InterruptedException {
        Link link = new Link(transport, new GuestHandshake(instanceId, bootId, null), epoch, pingPeriod);
        HostChannel channel = new HostChannel(link, instanceId, events);
        channel.begin(() -> link.awaitFirstHello(deadline));
        return channel;
    }

    static HostChannel openRestored(
            ByteChannelPair transport,
            SavedGuest snapshot,
            RestoredIdentity identity,
            long epoch,
            Duration deadline,
            GuestEvents events)
            throws InterruptedException {
        GuestHandshake greeting = new GuestHandshake(identity.instanceId(), identity.bootId(), snapshot);
        Link link = new Link(transport, greeting, epoch, PING_PERIOD);
        HostChannel channel = new HostChannel(link, identity.instanceId(), events);
        channel.begin(() -> {
            link.awaitFirstHello(deadline);
            channel.identify(identity, deadline);
        });
        return channel;
    }

    private interface Handshake {
        void run() throws InterruptedException;
    }

    private void begin(Handshake handshake) throws InterruptedException {
        Thread reader = link.start(guestStreams::onOpen);
        String name = "guest-channel-" + instanceId;
        Thread dispatcher = Thread.ofVirtual().name(name + "-dispatcher").start(this::dispatch);
        Thread timekeeper = Thread.ofVirtual().name(name + "-clock").start(() -> clock.run(GuestClock.PERIOD));
        Thread.ofVirtual().name(name + "-end").start(() -> reportLost(reader, dispatcher, timekeeper));
        try {
            handshake.run();
            link.lock.lock();
            try {
                link.requireAlive();
                handedOver = true;
            } finally {
                link.lock.unlock();
            }
        } catch (ChannelException | InterruptedException e) {
            link.fail(
                    e instanceof ChannelException c
                            ? c
                            : new ChannelException(ChannelException.Kind.CLOSED, "interrupted", "interrupted"));
            throw e;
        }
    }

    /** The order matters: init accepts no identity before entropy, and no config before an identity. */
    private void identify(RestoredIdentity identity, Duration timeout) throws InterruptedException {
        reseedRandomly();
        link.messages().post(Json.object().put("type", "clock").put("unix_ms", System.currentTimeMillis()));
        ObjectNode document = Json.object();
        document.put("type", "identity")
                .put("instance_id", identity.instanceId())
                .put("boot_id", identity.bootId())
                .put("restored", true);
        identity.mac().ifPresent(mac -> document.put("mac", mac));
        identity.network().ifPresent(network -> {
            document.put("hostname", network.hostname());
            network.addresses().ifPresent(addresses -> document.set("network", Json.toTree(addresses)));
        });
        JsonNode answer = link.messages().request(document, timeout);
        if (!answer.path("ok").asBoolean()) {
            throw new ChannelException(
                    ChannelException.Kind.HANDSHAKE,
                    "handshake",
                    "the restored guest rejected its identity: "
                            + Messages.printable(answer.path("detail").asText()));
        }
        link.named();
    }

    private void dispatch() {
        try {
            for (JsonNode document = link.messages().nextNotification();
                    document != null;
                    document = link.messages().nextNotification()) {
                if (document.path("type").asText().equals("metrics")) {
                    events.metrics(Messages.metrics(document));
                } else {
                    events.status(Messages.status(document));
                    link.messages().acknowledge(document.path("id").asLong());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ChannelException e) {
            link.fail(e);
        } catch (RuntimeException e) {
            link.fail(Link.handlerFailed(e));
        }
    }

    /** Reports the loss of the channel after everything that was received has been delivered. */
    private void reportLost(Thread reader, Thread dispatcher, Thread timekeeper) {
        try {
            reader.join();
            timekeeper.interrupt();
            dispatcher.join(DRAIN);
            guestStreams.drain(DRAIN);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        ChannelException cause = link.failure();
        if (cause == null) {
            throw new IllegalStateException("the reader ended without a cause");
        }
        if (!handedOver) {
            return; // the caller of open gets the exception
        }
        try {
            events.lost(cause);
        } catch (RuntimeException e) {
            log.error("guest channel handler failed instance={} event=lost", instanceId, e);
        }
    }

    @Override
    public GuestHello hello() {
        return link.hello();
    }

    @Override
    public void configure(GuestConfig config, Duration timeout) throws InterruptedException {
        ObjectNode document = Json.object().put("type", "config");
        document.set("config", Json.toTree(config));
        JsonNode answer = link.messages().request(document, timeout);
        if (!answer.path("ok").asBoolean()) {
            throw new ChannelException(
                    ChannelException.Kind.CONFIG_INVALID,
                    "config_invalid",
                    "init refused the config: "
                            + Messages.printable(answer.path("message").asText()));
        }
    }

    @Override
    public void stop(Duration grace) {
        link.messages().post(Json.object().put("type", "stop").put("grace_ms", grace.toMillis()));
    }

    @Override
    public void signal(String signal) {
        link.messages().post(Json.object().put("type", "signal").put("signal", signal));
    }

    @Override
    public void syncClock() {
        clock.request();
    }

    @Override
    public void correctClock() throws InterruptedException {
        clock.correct(true);
    }

    @Override
    public GuestActivity activity(Duration timeout) throws InterruptedException {
        JsonNode answer = link.messages().request(Json.object().put("type", "activity"), timeout);
        return GuestActivity.of(answer.path("detail").asText());
    }

    @Override
    public boolean freeze(String fsUuid, Duration thawAfter, Duration timeout) throws InterruptedException {
        ObjectNode document =
                Json.object().put("type", "fs_freeze").put("volume", fsUuid).put("timeout_ms", thawAfter.toMillis());
        return link.messages().request(document, timeout).path("ok").asBoolean();
    }

    @Override
    public void thaw(String fsUuid) {
        link.messages().post(Json.object().put("type", "fs_thaw").put("volume", fsUuid));
    }

    @Override
    public boolean share(String address, String bootId, List<VolumeBinds.Share> shares, Duration timeout)
            throws InterruptedException {
        ObjectNode document =
                Json.object().put("type", "share").put("address", address).put("boot_id", bootId);
        document.set("shares", Json.toTree(shares));
        return link.messages().request(document, timeout).path("ok").asBoolean();
    }

    @Override
    public void endShare(String address) {
        link.messages().post(Json.object().put("type", "share_end").put("address", address));
    }

    @Override
    public Growth growFileSystem(String fsUuid, long bytes, Duration timeout) throws InterruptedException {
        ObjectNode document =
                Json.object().put("type", "fs_grow").put("volume", fsUuid).put("size_bytes", bytes);
        JsonNode reply = link.messages().request(document, timeout);
        return switch (reply.path("detail").asText()) {
            case "busy" -> Growth.BUSY;
            case "unknown_message" -> Growth.UNSUPPORTED;
            default -> reply.path("ok").asBoolean() ? Growth.DONE : Growth.FAILED;
        };
    }

    @Override
    public boolean hold(Duration releaseAfter, Duration timeout) throws InterruptedException {
        ObjectNode document = Json.object().put("type", "hold").put("timeout_ms", releaseAfter.toMillis());
        return link.messages().request(document, timeout).path("ok").asBoolean();
    }

    @Override
    public void release() {
        link.messages().post(Json.object().put("type", "release"));
    }

    @Override
    public void reseed(byte[] entropy) {
        link.messages()
                .post(Json.object()
                        .put("type", "reseed")
                        .put("entropy", HexFormat.of().formatHex(entropy)));
    }

    private void reseedRandomly() {
        byte[] entropy = new byte[RESEED_BYTES];
        RANDOM.nextBytes(entropy);
        reseed(entropy);
        Arrays.fill(entropy, (byte) 0);
    }

    @Override
    public boolean rehearse(Duration timeout) throws InterruptedException {
        reseedRandomly();
        return link.messages()
                .request(Json.object().put("type", "rehearse"), timeout)
                .path("ok")
                .asBoolean();
    }

    @Override
    public ExecSession openExec(ExecRequest request, Duration timeout) throws InterruptedException {
        ObjectNode params = Json.object().put("kind", "exec");
        params.setAll((ObjectNode) Json.toTree(request));
        if (Json.bytes(params).length > FrameCodec.MAX_PAYLOAD) {
            throw new ChannelException(ChannelException.Kind.STREAM_RESET, "exec_invalid", "the request is too large");
        }
        return new HostExec(link.openStream(params, timeout));
    }

    @Override
    public ByteChannelPair openForward(int port, Duration timeout) throws InterruptedException {
        return new HostForward(
                link.openStream(Json.object().put("kind", "forward").put("port", port), timeout));
    }

    @Override
    public ListenerScope listener(int port, Duration timeout) throws InterruptedException {
        JsonNode answer =
                link.messages().request(Json.object().put("type", "listener").put("port", port), timeout);
        return ListenerScope.of(answer.path("detail").asText());
    }

    @Override
    public byte[] initLog(Duration timeout) throws InterruptedException {
        HostStream stream = link.openStream(Json.object().put("kind", "file").put("name", "init.log"), timeout);
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        try {
            stream.end();
            for (var part = stream.receive();
                    part.isPresent() && content.size() < MessageExchange.MESSAGE_BYTES;
                    part = stream.receive()) {
                content.writeBytes(part.get());
                stream.grant(part.get().length);
            }
        } finally {
            stream.reset("done");
        }
        return content.toByteArray();
    }

    @Override
    public boolean isOpen() {
        return link.isOpen();
    }

    @Override
    public void close() {
        link.fail(new ChannelException(ChannelException.Kind.CLOSED, "closed", "closed by its owner"));
        // Store the received log records before returning, because the owner may then close the store.
        try {
            guestStreams.drainLogs(DRAIN);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
