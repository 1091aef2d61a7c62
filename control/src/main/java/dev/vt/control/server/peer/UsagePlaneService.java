package dev.vt.control.server.peer;

import dev.vt.api.proto.UsagePlaneGrpc;
import dev.vt.api.proto.UsageRequestRatesRequest;
import dev.vt.api.proto.UsageRequestRatesResponse;
import dev.vt.control.compute.usage.RequestRates;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.function.Supplier;

/** Gives other servers the request rates from this server's edges. */
public final class UsagePlaneService extends UsagePlaneGrpc.UsagePlaneImplBase {
    private final Supplier<Optional<RequestRates>> local;

    public UsagePlaneService(Supplier<Optional<RequestRates>> local) {
        this.local = local;
    }

    @Override
    public void requestRates(UsageRequestRatesRequest request, StreamObserver<UsageRequestRatesResponse> out) {
        UsageRequestRatesResponse.Builder response = UsageRequestRatesResponse.newBuilder();
        local.get()
                .ifPresent(rates -> response.setReported(true)
                        .putAllRequestsPerSecond(rates.byInstance())
                        .putAllRequestsInFlight(rates.inFlight())
                        .addAllInFlightEdgeIds(rates.inFlightEdges()));
        out.onNext(response.build());
        out.onCompleted();
    }
}
