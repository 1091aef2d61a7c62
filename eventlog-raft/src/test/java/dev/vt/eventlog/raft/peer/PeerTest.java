package dev.vt.eventlog.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.junit.jupiter.api.Test;

class PeerTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static PeerListener listen(PeerListener.Answers answers) throws IOException {
        return listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), answers);
    }

    private static PeerListener listen(InetSocketAddress address, PeerListener.Answers answers) throws IOException {
        PeerListener listener = new PeerListener(PeerSockets.plain(), address, answers, append -> {});
        listener.start();
        return listener;
    }

    private static Peer peer(PeerListener listener) {
        return new Peer(PeerSockets.plain(), "127.0.0.1:" + listener.address().getPort(), LIMIT);
    }

    /** Returns the request's term as the response's index. */
    private static CompletableFuture<MessageLite> echo(PeerCall call, ByteString request) throws IOException {
        long term = AppendEntriesRequestProto.parseFrom(request).getLeaderTerm();
        if (term == 13) {
            throw new IOException("not this one");
        }
        return CompletableFuture.supplyAsync(
                () -> AppendEntriesReplyProto.newBuilder().setNextIndex(term).build());
    }

    private static long call(Peer peer, long term) throws IOException {
        AppendEntriesRequestProto request =
                AppendEntriesRequestProto.newBuilder().setLeaderTerm(term).build();
        return AppendEntriesReplyProto.parseFrom(peer.call(PeerCall.APPEND, request))
                .getNextIndex();
    }

    @Test
    void aRefusalLeavesTheConnectionGood() throws IOException {
        AtomicInteger calls = new AtomicInteger();
        try (PeerListener listener = listen((call, request) -> {
                    calls.incrementAndGet();
                    return echo(call, request);
                });
                Peer peer = peer(listener)) {
            assertThat(call(peer, 4711)).isEqualTo(4711);
            assertThatThrownBy(() -> call(peer, 13))
                    .isInstanceOf(PeerRefusalException.class)
                    .hasMessageContaining("not this one");
            assertThat(call(peer, 5)).isEqualTo(5);
            assertThat(calls).hasValue(3);
        }
    }

    @Test
    void aPeerThatWasRestartedIsFoundAgain() throws IOException {
        PeerListener before = listen(PeerTest::echo);
        try (Peer peer = peer(before)) {
            assertThat(call(peer, 1)).isEqualTo(1);
            InetSocketAddress address = before.address();
            before.close();
            assertThatThrownBy(() -> call(peer, 2)).isInstanceOf(IOException.class);
            try (PeerListener after = listen(address, PeerTest::echo)) {
                assertThat(after.address()).isEqualTo(address);
                assertThat(call(peer, 3)).isEqualTo(3);
            }
        }
    }

    /** Even an authenticated peer must not be able to tie up memory or a thread for long. */
    @Property(tries = 50)
    void foreignBytesEndTheConnection(@ForAll byte[] bytes) throws IOException {
        try (PeerListener listener = listen(PeerTest::echo);
                Socket socket = new Socket(
                        listener.address().getAddress(), listener.address().getPort())) {
            socket.setSoTimeout((int) LIMIT.toMillis());
            socket.getOutputStream().write("GET / HTTP/1.1\r\n".getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().write(bytes);
            socket.shutdownOutput();
            assertThat(readToEnd(socket)).isZero();
        }
    }

    @Test
    void aFrameLargerThanAnyIsNotRead() throws IOException {
        try (PeerListener listener = listen(PeerTest::echo);
                Socket socket = new Socket(
                        listener.address().getAddress(), listener.address().getPort())) {
            socket.setSoTimeout((int) LIMIT.toMillis());
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(PeerConnection.PROTOCOL);
            out.writeInt(Integer.MAX_VALUE);
            out.flush();
            assertThat(readToEnd(socket)).isZero();
        }
    }

    /** Returns the number of bytes received. A reset also counts as the end. */
    private static int readToEnd(Socket socket) {
        try {
            return new DataInputStream(socket.getInputStream()).readAllBytes().length;
        } catch (SocketTimeoutException e) {
            throw new AssertionError("the connection was left open", e);
        } catch (IOException e) {
            return 0;
        }
    }
}
