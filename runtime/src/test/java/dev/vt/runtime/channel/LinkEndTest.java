package dev.vt.runtime.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.ByteChannelPair;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A guest's final output is delivered even if it exits immediately afterwards, whichever host thread runs first. The
 * tests hold the link's lock to make the end of the link overtake a waiting thread.
 */
final class LinkEndTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ChannelException gone = new ChannelException(ChannelException.Kind.LOST, "test", "gone");
    private final CompletableFuture<Thread> failedWriter = new CompletableFuture<>();
    private volatile boolean writesFail;
    private ScriptedGuest guest;
    private Link link;

    @BeforeEach
    void greet() throws Exception {
        guest = new ScriptedGuest();
        GuestHandshake greeting = new GuestHandshake(InitProcess.INSTANCE, InitProcess.BOOT, null);
        link = new Link(new Breakable(), greeting, 1, HostChannel.PING_PERIOD);
        link.start((stream, kind) -> {});
        guest.greet();
    }

    @AfterEach
    void end() throws IOException {
        link.fail(gone);
        guest.close();
    }

    @Test
    void anAnswerIsTakenThoughTheLinkHasEndedSince() throws Exception {
        FutureTask<JsonNode> asked = ask();
        long id = Json.parse(guest.receive(Frame.MSG).payload()).path("id").asLong();

        justBeforeTheEnd(() -> link.messages()
                .onPart(Json.bytes(
                        Json.object().put("type", "ack").put("id", id).put("message", "no"))));

        assertThat(asked.get(10, TimeUnit.SECONDS).path("message").asText()).isEqualTo("no");
    }

    @Test
    void aQuestionWithoutAnAnswerFailsWithTheLink() throws Exception {
        FutureTask<JsonNode> asked = ask();
        guest.receive(Frame.MSG);

        link.fail(gone);

        assertThatThrownBy(() -> asked.get(10, TimeUnit.SECONDS)).cause().isSameAs(gone);
    }

    @Test
    void aStreamThatWasAcceptedGivesWhatCameBeforeItsFailure() throws Exception {
        HostStream stream = streamWithOneByte(false);

        stream.awaitAccepted(TIMEOUT.toNanos());

        assertThat(stream.receive()).hasValue(new byte[] {7});
        assertThatThrownBy(stream::receive).isSameAs(gone);
    }

    @Test
    void aStreamThatTheGuestHasEndedIsWhole() throws Exception {
        HostStream stream = streamWithOneByte(true);

        assertThat(stream.receive()).hasValue(new byte[] {7});
        assertThat(stream.receive()).isEmpty();
    }

    @Test
    void pendingMessagesAreReadableAfterAWriteFailure() throws Exception {
        failAWrite();

        guest.send(Frame.MSG, 0, ScriptedGuest.status("exited"));

        assertThat(link.messages().nextNotification()).isEqualTo(ScriptedGuest.status("exited"));
    }

    @Test
    void aGuestThatTakesNothingAndDoesNotEndIsGivenUp() throws Exception {
        failAWrite();

        Await.until(TIMEOUT.multipliedBy(2), () -> link.failure() != null);

        assertThat(link.failure()).extracting(ChannelException::detail).isEqualTo("write");
    }

    private FutureTask<JsonNode> ask() {
        FutureTask<JsonNode> asked =
                new FutureTask<>(() -> link.messages().request(Json.object().put("type", "config"), TIMEOUT));
        Thread.ofVirtual().start(asked);
        return asked;
    }

    private HostStream streamWithOneByte(boolean ended) {
        HostStream stream = new HostStream(link, 2, link.lock.newCondition());
        justBeforeTheEnd(() -> {
            stream.onAccept(Json.object());
            stream.onData(new byte[] {7});
            if (ended) {
                stream.onFin();
            }
            stream.fail(gone);
        });
        return stream;
    }

    private void justBeforeTheEnd(Runnable arrival) {
        link.lock.lock();
        try {
            arrival.run();
            link.fail(gone);
        } finally {
            link.lock.unlock();
        }
    }

    /** Fails a write and returns once the writer has reacted to it. */
    private void failAWrite() throws Exception {
        writesFail = true;
        link.messages().post(Json.object().put("type", "release"));
        Thread writer = failedWriter.get(10, TimeUnit.SECONDS);
        Await.until(TIMEOUT, () -> writer.getState() == Thread.State.TIMED_WAITING || !writer.isAlive());
    }

    private final class Breakable implements ByteChannelPair {
        @Override
        public InputStream input() {
            return guest.hostSide().input();
        }

        @Override
        public OutputStream output() {
            return new FilterOutputStream(guest.hostSide().output()) {
                @Override
                public void write(byte[] bytes) throws IOException {
                    if (writesFail) {
                        failedWriter.complete(Thread.currentThread());
                        throw new IOException("Broken pipe");
                    }
                    out.write(bytes);
                }
            };
        }

        @Override
        public void close() throws IOException {
            guest.hostSide().close();
        }
    }
}
