package dev.vt.control.apps.secret;

import dev.vt.control.apps.env.Envs;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.Owner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/**
 * Destroys the values of old secret versions. It retains the current version, the ten before it, and any that an
 * instance still uses. For a deleted environment it retains only versions still in use. Names and fingerprints are
 * never removed.
 */
final class SecretShredder implements Reconciler {
    static final int RETAINED_VERSIONS = 10;
    private static final int BATCH_SIZE = 500;

    private final StateReader state;
    private final SystemMutations mutations;
    private final Secrets secrets;
    private final SecretVault vault;
    private final Predicate<String> used;

    /** @param used tests whether an instance uses a version */
    SecretShredder(
            StateReader state, SystemMutations mutations, Secrets secrets, SecretVault vault, Predicate<String> used) {
        this.state = state;
        this.mutations = mutations;
        this.secrets = secrets;
        this.vault = vault;
        this.used = used;
    }

    @Override
    public String name() {
        return "secret-shredder";
    }

    @Override
    public Duration period() {
        return Duration.ofMinutes(10);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals(SecretEvent.VERSION_SET);
    }

    @Override
    public ReconcileReport reconcile() {
        List<SecretVersion> old = state.read(handle -> handle.createQuery("""
            SELECT v.* FROM secret_versions v
            JOIN secret_bundles b ON b.id = v.bundle_id
            JOIN secret_versions c ON c.id = b.current_version_id
            WHERE NOT v.shredded AND (v.number < c.number - :kept OR v.env_id = ANY(:deleted))
            ORDER BY v.bundle_id, v.number LIMIT :limit\
            """)
                .bind("kept", RETAINED_VERSIONS)
                .bindArray("deleted", String.class, deletedEnvs(handle))
                .bind("limit", BATCH_SIZE)
                .map((row, context) -> SecretVersion.of(row))
                .list());
        Map<String, List<SecretVersion>> unused = old.stream()
                .filter(version -> !used.test(version.id()))
                .collect(Collectors.groupingBy(SecretVersion::envId, TreeMap::new, Collectors.toList()));
        unused.forEach(this::shred);
        return ReconcileReport.of(old.size(), unused.size());
    }

    private static List<String> deletedEnvs(Handle handle) {
        return Envs.deletedAmong(
                handle,
                handle.createQuery("SELECT DISTINCT env_id FROM secret_versions WHERE NOT shredded")
                        .mapTo(String.class)
                        .list());
    }

    private void shred(String envId, List<SecretVersion> versions) {
        mutations.asSystem(
                "secrets",
                draft -> secrets.bundle(envId).ifPresent(bundle -> {
                    List<String> ids = versions.stream().map(SecretVersion::id).toList();
                    SecretEvent event = new SecretEvent.MaterialShredded(ids);
                    draft.expect(
                                    SecretBundleRow.key(bundle.row().id()),
                                    bundle.row().resourceVersion())
                            .append(SecretEvent.CODEC.encode(
                                    SecretBundleRow.key(bundle.row().id()),
                                    new Owner(
                                            bundle.row().orgId(),
                                            bundle.row().projectId(),
                                            bundle.row().appId(),
                                            bundle.row().envId()),
                                    event));
                    ids.forEach(id -> vault.shred(draft, id));
                }));
    }
}
