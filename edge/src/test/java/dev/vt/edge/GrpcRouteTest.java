package dev.vt.edge;

import static dev.vt.edge.HttpEdgeFixture.HOST;
import static dev.vt.edge.HttpEdgeFixture.IPV6;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.vt.api.proto.EdgeHello;
import dev.vt.api.proto.EdgePlaneGrpc;
import dev.vt.api.proto.FromEdge;
import dev.vt.api.proto.ToEdge;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.StreamObserver;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Calls a gRPC server through an HTTP route. Any service with streams in both directions would do. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GrpcRouteTest {
    private HttpEdgeFixture fixture;
    private Server app;
    private ManagedChannel client;

    /** Returns the version of each hello, and fails if there is none. */
    private static final class Echo extends EdgePlaneGrpc.EdgePlaneImplBase {
        @Override
        public StreamObserver<FromEdge> follow(StreamObserver<ToEdge> responses) {
            return new StreamObserver<>() {
                @Override
                public void onNext(FromEdge message) {
                    ByteString text = message.getHello().getVersionBytes();
                    if (text.isEmpty()) {
                        responses.onError(
                                Status.NOT_FOUND.withDescription("no text").asException());
                    } else {
                        responses.onNext(ToEdge.newBuilder().setTableJson(text).build());
                    }
                }

                @Override
                public void onError(Throwable cause) {}

                @Override
                public void onCompleted() {
                    responses.onCompleted();
                }
            };
        }
    }

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        fixture = new HttpEdgeFixture(directory);
        app = NettyServerBuilder.forAddress(new InetSocketAddress(IPV6, 0))
                .addService(new Echo())
                .build()
                .start();
        fixture.routes(table ->
                table.http("rt_app", HOST, "", fixture.httpsPort, app.getPort()).options(Map.of("http2", true)));
        fixture.certificates(fixture.authority.site(HOST));
        client = NettyChannelBuilder.forAddress(new InetSocketAddress(IPV6, fixture.httpsPort))
                .overrideAuthority(HOST)
                .sslContext(GrpcSslContexts.forClient()
                        .trustManager(fixture.authority.certificate)
                        .build())
                .build();
    }

    @AfterAll
    void stop() {
        client.shutdownNow();
        app.shutdownNow();
        fixture.close();
    }

    private BlockingClientCall<FromEdge, ToEdge> call() {
        return EdgePlaneGrpc.newBlockingV2Stub(client)
                .withDeadlineAfter(60, TimeUnit.SECONDS)
                .follow();
    }

    private static String echo(BlockingClientCall<FromEdge, ToEdge> call, String text) throws Exception {
        call.write(FromEdge.newBuilder()
                .setHello(EdgeHello.newBuilder().setVersion(text))
                .build());
        return call.read().getTableJson().toStringUtf8();
    }

    @Test
    void callsStreamInBothDirectionsAndEndWithTheirStatus() throws Exception {
        for (int round = 0; round < 5; round++) {
            BlockingClientCall<FromEdge, ToEdge> one = call();
            BlockingClientCall<FromEdge, ToEdge> other = call();
            String large = "x".repeat(3_000_000);

            assertThat(echo(one, "first")).isEqualTo("first");
            assertThat(echo(other, large)).isEqualTo(large);
            assertThat(echo(one, "second")).isEqualTo("second");
            one.halfClose();
            other.halfClose();
            assertThat(one.read()).isNull();
            assertThat(other.read()).isNull();
        }
    }

    @Test
    void anErrorKeepsItsStatusBeforeAndAfterTheFirstMessage() throws Exception {
        BlockingClientCall<FromEdge, ToEdge> started = call();
        echo(started, "first");

        assertThatThrownBy(() -> echo(started, ""))
                .isInstanceOf(StatusException.class)
                .hasMessage("NOT_FOUND: no text");
        assertThatThrownBy(() -> echo(call(), ""))
                .isInstanceOf(StatusException.class)
                .hasMessage("NOT_FOUND: no text");
    }
}
