package dev.vt.control.sites.settings;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.org.Orgs;
import dev.vt.control.sites.vault.SiteVault;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;

/** The facade for the site settings of orgs. Thread-safe. */
public final class OrgSettings {
    private final StateReader state;
    private final SiteVault vault;
    private final List<BiConsumer<Draft, String>> hostListeners = new CopyOnWriteArrayList<>();

    public OrgSettings(StateReader state, SiteVault vault) {
        this.state = state;
        this.vault = vault;
    }

    /** Registers a listener for changes to the settings that hosts store: the SMTP relay, proxies and WP-CLI. It gets the draft and the org's id. */
    public void onHostSettingsChanged(BiConsumer<Draft, String> listener) {
        hostListeners.add(listener);
    }

    void notifyHosts(Draft draft, String orgId, HostSettings wanted) {
        if (!wanted.storesSameAs(forHost(orgId))) {
            hostListeners.forEach(listener -> listener.accept(draft, orgId));
        }
    }

    public SiteSettings of(String orgId) {
        return stored(orgId).map(stored -> stored.current().settings()).orElse(SiteSettings.NONE);
    }

    /** Returns the settings with defaults and credentials, for a request to one of the org's hosts. */
    public HostSettings forHost(String orgId) {
        return HostSettings.of(of(orgId), credentials(orgId));
    }

    Optional<StoredSettings> stored(String orgId) {
        return state.read(handle -> handle.createQuery("SELECT * FROM site_settings WHERE org_id = :org")
                .bind("org", orgId)
                .map((row, context) -> StoredSettings.of(row))
                .findOne());
    }

    Credentials credentials(String orgId) {
        return vault.open(vaultKey(orgId), Credentials.class).orElse(Credentials.NONE);
    }

    List<String> deletedOrgsWithCredentials(int limit) {
        List<String> deleted = state.read(handle -> Orgs.deletedAmong(
                handle,
                handle.createQuery("SELECT org_id FROM site_settings")
                        .mapTo(String.class)
                        .list()));
        return deleted.stream()
                .filter(orgId -> vault.contains(vaultKey(orgId)))
                .limit(limit)
                .toList();
    }

    void store(Draft draft, String orgId, Credentials credentials) {
        if (credentials.equals(Credentials.NONE)) {
            vault.delete(draft, vaultKey(orgId));
        } else {
            vault.put(draft, vaultKey(orgId), credentials);
        }
    }

    /** Describes all records of the vault, including those of other packages. */
    SealedRecords sealedRecords() {
        return vault.records();
    }

    private static String vaultKey(String orgId) {
        return orgId + "/settings";
    }
}
