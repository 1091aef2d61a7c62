package dev.vt.control.apps.secret;

import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.SideRecord;
import dev.vt.manifest.secrets.SecretBundle;
import dev.vt.manifest.secrets.SecretBytes;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.Function;

/** Encrypts secret material into side records and decrypts it. Thread-safe. */
final class SecretVault {
    private static final String KIND = "secret_material";

    /** Thrown when a version has no stored material. */
    static final class NoMaterialException extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        private NoMaterialException(String versionId) {
            super("no material of secret version " + versionId);
        }
    }

    private final StateReader state;
    private final KeyWrapper wrapper;

    SecretVault(StateReader state, KeyWrapper wrapper) {
        this.state = state;
        this.wrapper = wrapper;
    }

    /** @param versions finds a version by its id; a shredded version has no record left to rewrap */
    static SealedRecords records(Function<String, Optional<SecretVersion>> versions) {
        return new SealedRecords(
                KIND,
                "",
                "wrapped_key",
                (id, record) -> versions.apply(id).map(version -> place(version).context()));
    }

    /** @param random generates the data key */
    void put(Draft draft, SecretBytes canonical, SealedMaterial.Place place, SecureRandom random) {
        byte[] content = SealedMaterial.seal(canonical, place, wrapper, random).bytes();
        draft.side(new SideOperation.Put(KIND, place.versionId(), content, null));
    }

    void shred(Draft draft, String versionId) {
        draft.side(new SideOperation.Delete(KIND, versionId));
    }

    /**
     * Returns the canonical file of a version. The caller closes it.
     *
     * @throws NoMaterialException if the version was shredded after it was looked up, or the log is damaged
     */
    SecretBytes open(SecretVersion version) {
        SideRecord record = state.side(KIND, version.id()).orElseThrow(() -> new NoMaterialException(version.id()));
        return SealedMaterial.parse(record.content()).open(place(version), wrapper);
    }

    /** Like {@link #open}, but parsed into variables. The caller closes the result. */
    SecretBundle openBundle(SecretVersion version) {
        try (SecretBytes canonical = open(version)) {
            return switch (SecretBundle.parse(canonical.reveal())) {
                case SecretBundle.Result.Accepted(SecretBundle bundle) -> bundle;
                case SecretBundle.Result.Rejected rejected ->
                    throw new IllegalStateException("material of secret version " + version.id() + " is malformed");
            };
        }
    }

    private static SealedMaterial.Place place(SecretVersion version) {
        return new SealedMaterial.Place(
                version.orgId(), version.envId(), version.bundleId(), version.id(), version.fingerprint());
    }
}
