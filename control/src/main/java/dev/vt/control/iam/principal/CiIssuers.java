package dev.vt.control.iam.principal;

import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;

/**
 * The issuers that operators allow. Without this list, any org could direct the servers' requests to an internal address.
 *
 * @param trustedCa further CA certificates in PEM format; may be empty
 */
public record CiIssuers(List<String> urls, String trustedCa) {
    public CiIssuers {
        urls = List.copyOf(urls);
    }

    void require(String issuer) {
        if (!urls.contains(issuer)) {
            throw new ProblemException(
                    Problem.of(ErrorCode.INVALID_ARGUMENT, "the cluster does not allow the issuer " + issuer)
                            .withHint("ask an operator to add it to the configuration key ci.issuers"));
        }
    }
}
