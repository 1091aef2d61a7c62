package dev.vt.control.network.certificate;

import dev.vt.control.cluster.config.ConfigWatch;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds or creates the cluster's wildcard certificate as the target of a request. */
final class WildcardTarget {
    private final StateReader state;
    private final Supplier<Issuer.Policy> policies;

    WildcardTarget(StateReader state, Supplier<Issuer.Policy> policies) {
        this.state = state;
        this.policies = policies;
    }

    Optional<String> appDomain() {
        return Optional.of(state.read(ConfigWatch::asOf).edge().appDomain()).filter(domain -> !domain.isEmpty());
    }

    Certificate existing(Draft draft) {
        return target(
                draft,
                state.read(Certificate::clusterWide)
                        .orElseThrow(() -> refusal(
                                ErrorCode.NOT_FOUND,
                                "the cluster has no wildcard certificate",
                                "vt certs wildcard manage")));
    }

    /**
     * The certificate of an earlier app domain is never replaced implicitly, because routes may still use it.
     *
     * @param managed whether a new certificate needs an issuer
     */
    Certificate orCreated(Draft draft, Call call, boolean managed) {
        String name = "*."
                + appDomain()
                        .orElseThrow(() -> refusal(
                                ErrorCode.INVALID_STATE,
                                "the cluster has no app domain",
                                "vt config set edge.app_domain=apps.example.com"));
        Certificate certificate = state.read(Certificate::clusterWide).orElse(null);
        if (certificate == null) {
            certificate = Certificate.createClusterWide(draft, name);
            draft.change(Change.create("certificate", certificate.id(), name));
            Audit.allowed(draft, call, call.endpoint().operation(), certificate.id());
            if (managed && policies.get().issuer(certificate) instanceof Issuer.None none) {
                draft.refuse(Problem.of(ErrorCode.INVALID_STATE, none.detail()));
            }
        } else if (!certificate.hostname().equals(name)) {
            throw refusal(
                    ErrorCode.INVALID_STATE,
                    "the cluster still has the certificate for " + certificate.hostname()
                            + ", an earlier app domain; delete it first",
                    "vt certs wildcard delete");
        }
        return target(draft, certificate);
    }

    private static Certificate target(Draft draft, Certificate certificate) {
        draft.target(certificate.key(), certificate.row().resourceVersion())
                .id("certificate", certificate.id())
                .resource(certificate.id());
        return certificate;
    }

    private static ProblemException refusal(ErrorCode code, String detail, String hint) {
        return new ProblemException(Problem.of(code, detail).withHint(hint));
    }
}
