package dev.vt.control.apps.secret;

import dev.vt.control.framework.resource.StateReader;
import java.util.List;
import java.util.Optional;

/** The facade for secrets. It exposes versions and variable names, never values. Thread-safe. */
public final class Secrets {
    private final StateReader state;

    public Secrets(StateReader state) {
        this.state = state;
    }

    /**
     * Returns the version that new instances receive. Empty until secrets are set or confirmed, which blocks deploys.
     */
    public Optional<SecretVersion> current(String envId) {
        return state.read(handle -> handle.createQuery("""
                        SELECT v.* FROM secret_versions v JOIN secret_bundles b ON b.current_version_id = v.id
                        WHERE b.env_id = :env""")
                .bind("env", envId)
                .map((row, context) -> SecretVersion.of(row))
                .findOne());
    }

    /** Returns the names in the current version. */
    public List<String> keys(String envId) {
        return current(envId).map(SecretVersion::keys).orElse(List.of());
    }

    public Optional<SecretVersion> version(String versionId) {
        return state.read(handle -> handle.createQuery("SELECT * FROM secret_versions WHERE id = :id")
                .bind("id", versionId)
                .map((row, context) -> SecretVersion.of(row))
                .findOne());
    }

    Optional<SecretVersion> version(String envId, int number) {
        return state.read(
                handle -> handle.createQuery("SELECT * FROM secret_versions WHERE env_id = :env AND number = :number")
                        .bind("env", envId)
                        .bind("number", number)
                        .map((row, context) -> SecretVersion.of(row))
                        .findOne());
    }

    Optional<SecretBundleRow> bundle(String envId) {
        return state.read(handle -> handle.createQuery("SELECT * FROM secret_bundles WHERE env_id = :env")
                .bind("env", envId)
                .map((row, context) -> SecretBundleRow.of(row))
                .findOne());
    }
}
