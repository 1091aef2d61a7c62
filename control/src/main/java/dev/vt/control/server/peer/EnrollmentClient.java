package dev.vt.control.server.peer;

import dev.vt.api.proto.EnrollRequest;
import dev.vt.api.proto.EnrollResponse;
import dev.vt.api.proto.EnrollmentGrpc;
import dev.vt.control.crypto.ca.ServerIdentity;
import dev.vt.control.framework.resource.Leadership;
import dev.vt.control.transport.machineapi.EnrollmentForwarder;
import dev.vt.control.transport.machineapi.GrpcProblems;
import dev.vt.kernel.ErrorCode;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Forwards enrollment requests to the leader. Opens one connection per request. */
public final class EnrollmentClient implements EnrollmentForwarder {
    private static final Logger log = LoggerFactory.getLogger(EnrollmentClient.class);
    private static final int RESPONSE_TIMEOUT_SECONDS = 10;

    private final Supplier<ServerIdentity> identity;
    private final Leadership leadership;
    private final Supplier<Optional<URI>> leader;

    /** @param leader the gRPC address of the leader, if that is another server */
    public EnrollmentClient(Supplier<ServerIdentity> identity, Leadership leadership, Supplier<Optional<URI>> leader) {
        this.identity = identity;
        this.leadership = leadership;
        this.leader = leader;
    }

    @Override
    public boolean isHere() {
        return leadership.epoch().isPresent();
    }

    @Override
    public Optional<EnrollResponse> elsewhere(EnrollRequest request) {
        Optional<URI> address = leader.get();
        if (address.isEmpty()) {
            return Optional.empty();
        }
        Metadata headers = new Metadata();
        headers.put(PASSED_ON, "1");
        ManagedChannel channel = open(address.get());
        try {
            return Optional.of(EnrollmentGrpc.newBlockingStub(channel)
                    .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                    .withDeadlineAfter(RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .enroll(request));
        } catch (StatusRuntimeException e) {
            Metadata trailers = e.getTrailers();
            String code = trailers == null ? null : trailers.get(GrpcProblems.CODE);
            if (code == null || code.equals(ErrorCode.NO_LEADER.code())) {
                log.info("cannot forward an enrollment leader={}", address.get(), e);
                return Optional.empty();
            }
            throw e;
        } finally {
            channel.shutdownNow();
        }
    }

    private ManagedChannel open(URI address) {
        try {
            return ServerChannels.open(address, identity.get());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot load this server's certificate", e);
        }
    }
}
