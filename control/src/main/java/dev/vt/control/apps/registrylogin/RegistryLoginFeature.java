package dev.vt.control.apps.registrylogin;

import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import dev.vt.images.RegistryHost;
import java.util.List;

/** Registers the endpoints, events, view and reconciler of registry logins. */
public final class RegistryLoginFeature implements Feature {
    /** Tries a login at its registry. */
    @FunctionalInterface
    public interface Verifier {
        /** @throws dev.vt.kernel.ProblemException with the cause, if the registry does not accept it */
        void verify(RegistryHost host, LoginSecret secret);
    }

    private final RegistryLoginHandlers handlers;
    private final LoginShredder shredder;

    public RegistryLoginFeature(
            Mutations mutations, SystemMutations system, StateReader state, LoginVault vault, Verifier verifier) {
        this.handlers = new RegistryLoginHandlers(mutations, state, vault, verifier);
        this.shredder = new LoginShredder(state, system);
    }

    @Override
    public String name() {
        return RegistryLogin.KIND;
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(shredder);
    }

    @Override
    public List<SealedRecords> sealedRecords() {
        return List.of(LoginVault.RECORDS);
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        schemas.resource(RegistryLoginFeature.class, "registry_login.events.json");
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new RegistryLoginProjection());
    }
}
