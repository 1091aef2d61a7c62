package dev.vt.control.server.peer;

import dev.vt.api.proto.UsagePlaneGrpc;
import dev.vt.api.proto.UsageRequestRatesRequest;
import dev.vt.api.proto.UsageRequestRatesResponse;
import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.compute.usage.RequestRates;
import dev.vt.control.crypto.ca.ServerIdentity;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches request rates from the other servers, authenticated as a server. Each call opens its own connection. */
public final class UsageClient {
    private static final Logger log = LoggerFactory.getLogger(UsageClient.class);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(3);
    private static final int MAX_CONCURRENT_CALLS = 8;

    private final Supplier<ServerIdentity> identity;
    private final Servers servers;
    private final String selfId;

    public UsageClient(Supplier<ServerIdentity> identity, Servers servers, String selfId) {
        this.identity = identity;
        this.servers = servers;
        this.selfId = selfId;
    }

    /** Omits servers that have no rates, are unreachable, or are too old to have this service. */
    public List<RequestRates> requestRates() {
        return servers.live().stream()
                .filter(server -> !server.id().equals(selfId))
                .flatMap(server -> server.addresses().stream())
                .gather(Gatherers.mapConcurrent(MAX_CONCURRENT_CALLS, addresses -> fetch(addresses.grpc())))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<RequestRates> fetch(URI address) {
        ManagedChannel channel = null;
        try {
            channel = ServerChannels.open(address, identity.get());
            UsageRequestRatesResponse response = UsagePlaneGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(RESPONSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .requestRates(UsageRequestRatesRequest.getDefaultInstance());
            return response.getReported()
                    ? Optional.of(new RequestRates(
                            response.getRequestsPerSecondMap(),
                            response.getRequestsInFlightMap(),
                            Set.copyOf(response.getInFlightEdgeIdsList())))
                    : Optional.empty();
        } catch (StatusRuntimeException | IOException e) {
            log.debug("cannot fetch the request rates of a server address={}", address, e);
            return Optional.empty();
        } finally {
            if (channel != null) {
                channel.shutdownNow();
            }
        }
    }
}
