package dev.vt.control.apps.registrylogin;

import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.org.Orgs;
import java.time.Duration;
import java.util.List;
import org.jdbi.v3.core.Handle;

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
        List<RegistryLogin> orphans = state.read(LoginShredder::ofDeletedOrgs);
        for (RegistryLogin login : orphans) {
            system.asSystem(
                    "registry-logins",
                    draft -> LoginVault.delete(
                            draft.expect(login.key(), login.row().resourceVersion()), login));
        }
        return ReconcileReport.of(orphans.size(), orphans.size());
    }

    private static List<RegistryLogin> ofDeletedOrgs(Handle handle) {
        List<String> orgIds = handle.createQuery("SELECT DISTINCT org_id FROM registry_logins WHERE deleted_at IS NULL")
                .mapTo(String.class)
                .list();
        return handle.createQuery(
                        "SELECT * FROM registry_logins WHERE deleted_at IS NULL AND org_id = ANY(:orgs) ORDER BY id LIMIT 500")
                .bindArray("orgs", String.class, Orgs.deletedAmong(handle, orgIds))
                .map((row, context) -> RegistryLogin.of(row))
                .list();
    }
}
