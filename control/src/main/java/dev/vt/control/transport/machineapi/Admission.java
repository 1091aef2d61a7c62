package dev.vt.control.transport.machineapi;

import dev.vt.api.proto.EnrollRequest;
import dev.vt.api.proto.EnrollResponse;
import io.grpc.Metadata;
import java.util.Optional;

/** Which server admits a machine that has asked this one: the one that leads writes it down. Thread-safe. */
public interface Admission {
    /** On a request that another server passes on; whoever gets it passes it no further. */
    Metadata.Key<String> PASSED_ON = Metadata.Key.of("vt-passed-on", Metadata.ASCII_STRING_MARSHALLER);

    /** No other server; the log refuses what this one may not do. */
    Admission HERE = new Admission() {
        @Override
        public boolean isHere() {
            return true;
        }

        @Override
        public Optional<EnrollResponse> elsewhere(EnrollRequest request) {
            return Optional.empty();
        }
    };

    /** Whether this server leads. */
    boolean isHere();

    /**
     * Passes a request on.
     *
     * @return what the leader answers; empty if none is known, if it does not answer, or if it leads no more: the machine may be admitted all
     *     the same, and gets the same answer when it is asked again (ADR 112)
     * @throws io.grpc.StatusRuntimeException what the leader refuses
     */
    Optional<EnrollResponse> elsewhere(EnrollRequest request);
}
