package dev.vt.control.server.peer;

import com.google.protobuf.ByteString;
import dev.vt.api.proto.ServerCompareRequest;
import dev.vt.api.proto.ServerCompareResponse;
import dev.vt.api.proto.ServerPlaneGrpc;
import dev.vt.api.proto.ServerViewDigests;
import dev.vt.control.cluster.membership.Departures;
import dev.vt.control.cluster.membership.Servers.Server;
import dev.vt.control.cluster.membership.StateComparison;
import dev.vt.control.crypto.ca.ServerIdentity;
import dev.vt.eventlog.ViewDigests;
import dev.vt.kernel.DiskUsage;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches another server's state digests over gRPC, authenticated as a server. Calls are rare, so each opens its own
 * connection.
 */
public final class ComparisonClient implements StateComparison.Peer {
    private static final Logger log = LoggerFactory.getLogger(ComparisonClient.class);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(3);

    private final Supplier<ServerIdentity> identity;
    private final Runnable onRemoved;

    /** @param onRemoved called when another server reports that this one was removed */
    public ComparisonClient(Supplier<ServerIdentity> identity, Runnable onRemoved) {
        this.onRemoved = onRemoved;
        this.identity = identity;
    }

    @Override
    public Optional<StateComparison.Answer> ask(Server server, long eventId) {
        return server.addresses().flatMap(addresses -> ask(addresses.grpc(), eventId));
    }

    private Optional<StateComparison.Answer> ask(URI address, long eventId) {
        ManagedChannel channel = null;
        try {
            channel = ServerChannels.open(address, identity.get());
            ServerCompareResponse answer = ServerPlaneGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(RESPONSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .compare(ServerCompareRequest.newBuilder()
                            .setEventId(eventId)
                            .build());
            return Optional.of(new StateComparison.Answer(
                    answer.getChainHash().isEmpty() ? Optional.empty() : Optional.of(hex(answer.getChainHash())),
                    answer.getViewsList().stream().map(ComparisonClient::views).toList(),
                    answer.getFeatureLevel(),
                    Stream.concat(answer.getHeardNodesList().stream(), answer.getHeardEdgesList().stream())
                            .collect(Collectors.toSet()),
                    new StateComparison.Followers(answer.getAuthoritiesList(), Set.copyOf(answer.getFollowersList())),
                    Optional.of(new DiskUsage(
                                    answer.getDiskPath(), answer.getDiskTotalBytes(), answer.getDiskFreeBytes()))
                            .filter(disk -> disk.totalBytes() > 0)));
        } catch (StatusRuntimeException | IOException e) {
            Status status = Status.fromThrowable(e);
            if (Departures.REFUSAL.equals(status.getDescription())) {
                onRemoved.run();
            } else if (status.getCode() == Status.Code.PERMISSION_DENIED) {
                // Either the other server has not applied our join yet, or the cluster was recovered without us.
                log.warn("another server does not recognize this server as a member address={}", address);
            } else {
                log.debug("cannot fetch the state digests of a server address={}", address, e);
            }
            return Optional.empty();
        } finally {
            if (channel != null) {
                channel.shutdownNow();
            }
        }
    }

    private static ViewDigests views(ServerViewDigests views) {
        Map<String, String> digests = new TreeMap<>();
        views.getDigestsMap().forEach((view, digest) -> digests.put(view, hex(digest)));
        return new ViewDigests(views.getEventId(), digests);
    }

    private static String hex(ByteString bytes) {
        return HexFormat.of().formatHex(bytes.toByteArray());
    }
}
