package dev.vt.control.apps.secret;

import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.manifest.secrets.SecretBundle;
import dev.vt.manifest.secrets.SecretBytes;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Decrypts secrets for delivery to nodes. The caller must check that the requesting node currently runs an instance
 * with this version, and must write the audit record. Thread-safe.
 */
public final class SecretDelivery {
    private final Secrets secrets;
    private final SecretVault vault;

    public SecretDelivery(StateReader state, Secrets secrets, KeyWrapper keys) {
        this.secrets = secrets;
        this.vault = new SecretVault(state, keys);
    }

    /**
     * Returns the canonical file of a version, or empty if the version is unknown or shredded. The caller closes it
     * after sending.
     *
     * @throws dev.vt.control.crypto.masterkey.MasterKeyUnavailableException {@code master_key_unavailable}
     * @throws dev.vt.control.crypto.masterkey.SealBrokenException {@code decrypt_failed}
     */
    public Optional<SecretBytes> open(String versionId) {
        return read(versionId, vault::open);
    }

    private Optional<SecretBytes> read(String versionId, Function<SecretVersion, SecretBytes> open) {
        try {
            return kept(versionId).map(open);
        } catch (SecretVault.NoMaterialException e) {
            if (kept(versionId).isEmpty()) {
                return Optional.empty(); // shredded between the two reads
            }
            throw e;
        }
    }

    private Optional<SecretVersion> kept(String versionId) {
        return secrets.version(versionId).filter(version -> !version.shredded());
    }

    /** Returns the id of an environment's current version. */
    public Optional<String> current(String envId) {
        return secrets.current(envId).map(SecretVersion::id);
    }

    /** Like {@link #open(String)}, but includes only the matching variables. */
    public Optional<SecretBytes> open(String versionId, Predicate<String> wanted) {
        return read(versionId, version -> {
            try (SecretBundle all = vault.openBundle(version)) {
                Map<String, SecretBytes> some = new TreeMap<>(all.values());
                some.keySet().removeIf(wanted.negate());
                try (SecretBundle copies = SecretEdit.replaced(some)) {
                    return copies.canonical();
                }
            }
        });
    }

    /**
     * Returns an environment's current variables, which are empty before the first version. The caller closes the
     * result.
     */
    public SecretBundle bundle(String envId) {
        return secrets.current(envId).map(vault::openBundle).orElseGet(SecretBundle::empty);
    }
}
