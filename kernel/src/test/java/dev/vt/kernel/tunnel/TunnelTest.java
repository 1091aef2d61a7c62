package dev.vt.kernel.tunnel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Connects both ends in one process, over a link that delivers frames immediately. */
class TunnelTest {
    private static final int PLACES = 40;

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final BlockingQueue<TunnelStream> arrived = new LinkedBlockingQueue<>();
    private final Tunnel client = Tunnel.client(frame -> server().receive(frame));
    private final Tunnel server = Tunnel.server(frame -> client.receive(frame), PLACES, arrived::add);

    private Tunnel server() {
        return server;
    }

    @AfterEach
    void end() {
        threads.shutdownNow();
    }

    private TunnelStream arrived() throws InterruptedException {
        TunnelStream stream = arrived.poll(30, TimeUnit.SECONDS);
        assertThat(stream).isNotNull();
        return stream;
    }

    private <T> Future<T> start(Callable<T> work) {
        return threads.submit(work);
    }

    private static byte[] bytes(int count, int seed) {
        byte[] bytes = new byte[count];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    private static Void write(TunnelStream to, byte[] bytes) throws IOException {
        try (OutputStream out = to.output()) {
            out.write(bytes);
        }
        return null;
    }

    @Test
    void manyStreamsCarryTheirOwnBytesBothWaysAndEndEachDirectionByItself() throws Exception {
        List<Future<byte[]>> answers = new ArrayList<>();
        for (int i = 0; i < PLACES; i++) {
            TunnelStream mine = client.open(1000 + i);
            TunnelStream theirs = arrived();
            assertThat(theirs.port()).isEqualTo(1000 + i);
            byte[] request = bytes(Tunnel.WINDOW + 100_000 + i, i);
            start(() -> write(mine, request));
            // Responds only after the end of the request, when the connection is half-closed.
            start(() -> write(theirs, theirs.input().readAllBytes()));
            answers.add(start(() -> mine.input().readAllBytes()));
        }
        for (int i = 0; i < PLACES; i++) {
            assertThat(answers.get(i).get(60, TimeUnit.SECONDS)).isEqualTo(bytes(Tunnel.WINDOW + 100_000 + i, i));
        }
        assertThat(client.size()).isZero();
        assertThat(server.size()).isZero();
    }

    @Test
    void anUnreadStreamBlocksOnlyItsOwnWriter() throws Exception {
        TunnelStream stuck = client.open(1);
        TunnelStream unread = arrived();
        Future<Void> writer = start(() -> write(stuck, new byte[Tunnel.WINDOW + 1]));
        TunnelStream other = client.open(2);
        TunnelStream theirs = arrived();
        start(() -> write(other, bytes(2 * Tunnel.WINDOW, 7)));
        assertThat(theirs.input().readAllBytes()).isEqualTo(bytes(2 * Tunnel.WINDOW, 7));
        assertThat(writer.isDone()).isFalse();

        assertThat(unread.input().readAllBytes()).hasSize(Tunnel.WINDOW + 1);
        writer.get(30, TimeUnit.SECONDS);
    }

    @Test
    void aResetSaysWhyAndALostPathEndsAll() throws Exception {
        TunnelStream refused = client.open(1);
        arrived().reset("refused");
        assertThatThrownBy(() -> refused.input().read()).hasMessageContaining("refused");
        assertThat(refused.code()).isEqualTo("refused");

        TunnelStream cut = client.open(2);
        client.lost();
        assertThatThrownBy(() -> cut.output().write(1)).hasMessageContaining("lost");
        assertThatThrownBy(() -> client.open(3).input().read()).hasMessageContaining("lost");
        assertThat(client.size()).isZero();
    }

    @Test
    void aStreamBeyondTheLimitIsRefused() throws Exception {
        for (int i = 0; i < PLACES; i++) {
            client.open(1);
        }
        TunnelStream more = client.open(1);
        assertThat(more.code()).isEqualTo("busy");
        assertThat(server.size()).isEqualTo(PLACES);
    }

    @Test
    void framesThatViolateTheProtocolAreRefused() throws Exception {
        client.open(1);
        for (byte[] frame : List.of(
                new byte[] {0x21},
                new byte[] {0x20, 0, 0, 0, 1, 0, 1},
                new byte[] {0x20, 0, 0, 0, 9, 1},
                new byte[] {0x21, 0, 0, 0, 1},
                new byte[] {0x22, 0, 0, 0, 1, 5},
                new byte[] {0x30, 0, 0, 0, 1})) {
            assertThatThrownBy(() -> server.receive(frame)).isInstanceOf(IllegalArgumentException.class);
        }
        byte[] flood = new byte[Tunnel.HEADER + Tunnel.WINDOW + 1];
        flood[0] = Tunnel.DATA;
        flood[4] = 1;
        assertThatThrownBy(() -> server.receive(flood)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> client.receive(new byte[] {0x20, 0, 0, 0, 5, 0, 1}))
                .as("only a client opens")
                .isInstanceOf(IllegalArgumentException.class);
    }
}
