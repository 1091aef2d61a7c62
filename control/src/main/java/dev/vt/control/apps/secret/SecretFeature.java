package dev.vt.control.apps.secret;

import dev.vt.control.apps.env.Envs;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Registers the endpoints, events, views and reconciler of secrets. */
public final class SecretFeature implements Feature {
    private final SecretHandlers handlers;
    private final Secrets secrets;
    private final SecretShredder shredder;

    /**
     * @param used tests whether an instance uses a version
     * @param outcomes receives the result of each request to change secrets: {@code ok} or {@code refused}
     */
    public SecretFeature(
            Mutations mutations,
            SystemMutations system,
            Clock clock,
            StateReader state,
            Envs envs,
            Secrets secrets,
            KeyWrapper wrapper,
            SecureRandom random,
            Predicate<String> used,
            Function<String, List<String>> databaseLogins,
            Consumer<String> outcomes) {
        this.secrets = secrets;
        SecretVault vault = new SecretVault(state, wrapper);
        SecretWriter writer = new SecretWriter(state, wrapper, random);
        this.handlers = new SecretHandlers(
                mutations, system, clock, state, envs, secrets, vault, writer, random, databaseLogins, outcomes);
        this.shredder = new SecretShredder(state, system, secrets, vault, used);
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(shredder);
    }

    @Override
    public String name() {
        return "secret";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public List<SealedRecords> sealedRecords() {
        return List.of(SecretVault.records(secrets::version), OrgFingerprints.RECORDS);
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        SecretEvent.CODEC.register(schemas);
        schemas.upcast(SecretEvent.VERSION_SET, 1, payload -> payload);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new SecretProjection());
    }
}
