package dev.vt.control.apps.registrylogin;

import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import java.time.Duration;
import java.util.List;

/** Deletes the logins of deleted orgs. */
final class LoginShredder implements Reconciler {
    private final StateReader state;
    private final SystemMutations system;

    LoginShredder(StateReader state, SystemMutations system) {
        this.state = state;
        this.system = system;
    }

    @Override
    public String name() {
        return "registry-login-shredder";
    }

    @Override
    public Duration period() {
        return Duration.ofMinutes(10);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals("org.deleted");
    }

    @Override
    public ReconcileReport reconcile() {
        List<RegistryLogin> orphans = state.read(handle -> handle.createQuery("""
                        SELECT l.* FROM registry_logins l JOIN orgs o ON o.id = l.org_id
                        WHERE l.deleted_at IS NULL AND o.deleted_at IS NOT NULL ORDER BY l.id LIMIT 500""")
                .map((row, context) -> RegistryLogin.of(row))
                .list());
        for (RegistryLogin login : orphans) {
            system.asSystem(
                    "registry-logins",
                    draft -> LoginVault.delete(
                            draft.expect(login.key(), login.row().resourceVersion()), login));
        }
        return ReconcileReport.of(orphans.size(), orphans.size());
    }
}
