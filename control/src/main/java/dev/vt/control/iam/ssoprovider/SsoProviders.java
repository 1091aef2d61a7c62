package dev.vt.control.iam.ssoprovider;

import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.crypto.masterkey.RecordVault;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;

/** Looks up identity providers and connects to them. Thread-safe. */
public final class SsoProviders extends ResourceQueries<SsoProvider> {
    private final RecordVault vault;

    public SsoProviders(ServerContext context, KeyWrapper keys) {
        super(context.state(), SsoProvider.TYPE);
        this.vault = new RecordVault("sso_client_secret", "vt-sso-client-v1", state, keys, context.random());
    }

    public List<SsoProvider> all() {
        return select("deleted_at IS NULL");
    }

    public List<String> names() {
        return all().stream().map(SsoProvider::name).toList();
    }

    /** @throws ProblemException {@code not_found} */
    public SsoProvider named(String name) {
        return select("deleted_at IS NULL AND name = ?", name).stream()
                .findFirst()
                .orElseThrow(() -> {
                    List<String> known = names();
                    return new ProblemException(
                            Problem.of(ErrorCode.NOT_FOUND, "there is no identity provider named " + name)
                                    .withHint(
                                            known.isEmpty()
                                                    ? "ask an operator to register one"
                                                    : "use one of: " + String.join(", ", known)));
                });
    }

    /**
     * Reads the provider's current endpoints and keys.
     *
     * @throws ProblemException {@code sso_unavailable} or {@code master_key_unavailable}
     */
    public OidcClient connect(SsoProvider provider) {
        return new OidcClient(
                provider, secret(provider), ProviderConnection.open(provider.issuer(), provider.settings()));
    }

    OidcSecret secret(SsoProvider provider) {
        return vault.open(provider.id(), OidcSecret.class).orElseThrow(Refusals::deleted);
    }

    RecordVault vault() {
        return vault;
    }
}
