package dev.vt.control.iam.ssoprovider;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Serves the endpoints with which operators manage identity providers. */
public final class SsoProviderFeature extends ResourceFeature<SsoProvider, SsoProviderEvent> {
    record Create(
            @Name String name,
            @Text(max = 500) String issuer,
            @Text(min = 1, max = 1000) String clientSecret,
            ProviderSettings settings) {
        @Override
        public String toString() {
            return "Create[" + name + "]";
        }
    }

    record Update(
            @Text(min = 1, max = 1000) @Nullable String clientSecret,
            @Doc("Replaces all settings.") @Nullable ProviderSettings settings) {
        @Override
        public String toString() {
            return "Update[redacted]";
        }
    }

    private static final String PATH = "/v1/sso-providers";
    private static final String ITEM = PATH + "/{sso_provider_id}";
    private static final Access READ = Access.operator("cluster:read");
    private static final Access WRITE = Access.operator("cluster:admin");

    private final SsoProviders providers;
    private final Predicate<String> hasIdentities;

    /** @param hasIdentities whether users are linked to the provider with this id */
    public SsoProviderFeature(ServerContext context, SsoProviders providers, Predicate<String> hasIdentities) {
        super(context, SsoProvider.TYPE, SsoProviderEvent.CODEC, new SsoProviderProjection());
        this.providers = providers;
        this.hasIdentities = hasIdentities;
    }

    @Override
    public List<SealedRecords> sealedRecords() {
        return List.of(providers.vault().records());
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                list("List the identity providers", PATH, READ, _ -> all(), "name"),
                get("Get an identity provider", ITEM, READ),
                // An idempotency key would store a hash of the body with its secret. The name prevents a duplicate.
                create("Register an OpenID Connect provider", PATH, WRITE, Create.class, this::onCreate)
                        .withoutKey()
                        .audited()
                        .withStepUp(),
                update("Change an identity provider", ITEM, WRITE, Update.class, this::onUpdate)
                        .audited()
                        .withStepUp(),
                delete("Delete an identity provider that has no linked users", ITEM, WRITE, this::onDelete)
                        .audited()
                        .withStepUp());
    }

    private void onCreate(Call call, Draft draft, Create body) {
        verify(body.issuer(), body.settings());
        Edit<SsoProviderEvent> edit = add(draft, body.name()).claimName();
        edit.create(new SsoProviderEvent.Created(body.name(), body.issuer(), body.settings()));
        providers.vault().put(draft, edit.key().id(), new OidcSecret(body.clientSecret()));
        Audit.allowed(draft, call, "sso_providers.create", edit.key().id());
    }

    private void onUpdate(Call call, Draft draft, SsoProvider provider, Update body) {
        OidcSecret stored = providers.secret(provider);
        OidcSecret secret = body.clientSecret() == null ? stored : new OidcSecret(body.clientSecret());
        ProviderSettings settings = Objects.requireNonNullElse(body.settings(), provider.settings());
        draft.resource(provider.id());
        if (secret.equals(stored) && settings.equals(provider.settings())) {
            return;
        }
        verify(provider.issuer(), settings);
        edit(draft, provider).update(new SsoProviderEvent.Updated(settings));
        providers.vault().put(draft, provider.id(), secret);
        Audit.allowed(draft, call, "sso_providers.update", provider.id());
    }

    private void onDelete(Call call, Draft draft, SsoProvider provider) {
        if (hasIdentities.test(provider.id())) {
            draft.refuse(Problem.of(
                            ErrorCode.HAS_CHILDREN,
                            "users are still linked to " + provider.name() + "; delete their identities first")
                    .withHint("vt users sso-identities list"));
        } else if (edit(draft, provider).delete(new SsoProviderEvent.Deleted())) {
            providers.vault().delete(draft, provider.id());
            Audit.allowed(draft, call, "sso_providers.delete", provider.id());
        }
    }

    private static void verify(String issuer, ProviderSettings settings) {
        Checks checks = new Checks().that(ProviderSettings.isSecure(issuer), "/issuer", "must be an https URL");
        settings.check(checks);
        checks.done();
        try {
            ProviderConnection _ = ProviderConnection.open(issuer, settings);
        } catch (ProblemException e) {
            throw new ProblemException(
                    Problem.of(ErrorCode.INVALID_ARGUMENT, e.problem().detail())
                            .withHint("check the issuer URL; for a private CA, add --provider-ca-file"));
        }
    }
}
