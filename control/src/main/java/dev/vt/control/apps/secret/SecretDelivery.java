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
 * Opens material for the node plane. Whether the asking node holds an instance of this version now is the caller's check (SE4),
 * and so is the audit record. Thread-safe.
 */
public final class SecretDelivery {
    private final Secrets secrets;
    private final SecretVault vault;

    public SecretDelivery(StateReader state, Secrets secrets, KeyWrapper keys) {
        this.secrets = secrets;
        this.vault = new SecretVault(state, keys);
    }

    /**
     * The canonical file of a version, to be closed after sending; empty if there is no such version or it is shredded.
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
                return Optional.empty(); // shredded between the two looks
            }
            throw e;
        }
    }

    private Optional<SecretVersion> kept(String versionId) {
        return secrets.version(versionId).filter(version -> !version.shredded());
    }

    /** The version that is current in an environment. */
    public Optional<String> current(String envId) {
        return secrets.current(envId).map(SecretVersion::id);
    }

    /** As {@link #open(String)}, with these variables only. */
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

    /** The current variables of an environment, to be closed; none before the first version. */
    public SecretBundle bundle(String envId) {
        return secrets.current(envId).map(vault::openBundle).orElseGet(SecretBundle::empty);
    }
}
