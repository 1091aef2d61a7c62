package dev.vt.control.apps.secret;

import static java.util.Objects.requireNonNull;

import dev.vt.control.apps.desired.DesiredProcess;
import dev.vt.control.apps.desired.DesiredReleases;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.release.Releases;
import dev.vt.control.apps.scale.Scales;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.crypto.masterkey.SealBrokenException;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.manifest.ProcessSpec;
import dev.vt.manifest.secrets.SecretBundle;
import dev.vt.manifest.secrets.SecretBytes;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds new versions of an environment's secrets to drafts. The caller authorizes and audits the change. Thread-safe. */
public final class SecretWriter {
    private static final Logger log = LoggerFactory.getLogger(SecretWriter.class);

    private final Secrets secrets;
    private final DesiredReleases desired;
    private final Scales scales;
    private final SecretVault vault;
    private final OrgFingerprints fingerprints;
    private final SecureRandom random;

    public SecretWriter(StateReader state, KeyWrapper keys, SecureRandom random) {
        this.secrets = new Secrets(state);
        this.desired = new DesiredReleases(state, new Releases(state));
        this.scales = new Scales(state);
        this.vault = new SecretVault(state, keys);
        this.fingerprints = new OrgFingerprints(state, keys, random);
        this.random = random;
    }

    /** Sets one variable, or removes it if the value is null. */
    public void set(Draft draft, Env env, String key, @Nullable SecretBytes value) {
        setAll(draft, env, Collections.singletonMap(key, value));
    }

    /** Does the same for several variables, in one version. */
    public void setAll(Draft draft, Env env, Map<String, @Nullable SecretBytes> values) {
        String cause = values.values().stream().allMatch(Objects::isNull) ? "unset" : "set";
        try (SecretBundle before = current(env.id());
                SecretBundle after = SecretEdit.patched(before, values)) {
            write(draft, env, after, fingerprint -> new SecretCommand.Write(cause, fingerprint, after.keys()));
        }
    }

    /** Replaces texts in all values, and then sets variables. Returns whether that changes anything. */
    public boolean substitute(Draft draft, Env env, Map<String, String> replacements, Map<String, SecretBytes> values) {
        try (SecretBundle before = current(env.id());
                SecretBundle replaced = SecretEdit.substituted(before, replacements);
                SecretBundle after = SecretEdit.patched(replaced, new HashMap<>(values))) {
            return !after.keys().isEmpty()
                    && write(
                                    draft,
                                    env,
                                    after,
                                    fingerprint -> new SecretCommand.Write("set", fingerprint, after.keys()))
                            .isPresent();
        }
    }

    /** Sets the variables of another environment, except those named. Further variables of the target remain. */
    public void copy(Draft draft, String fromEnvId, Env to, Set<String> except) {
        try (SecretBundle source = current(fromEnvId);
                SecretBundle before = current(to.id())) {
            Map<String, @Nullable SecretBytes> values = new HashMap<>(source.values());
            values.keySet().removeAll(except);
            try (SecretBundle after = SecretEdit.patched(before, values)) {
                write(draft, to, after, fingerprint -> new SecretCommand.Write("import", fingerprint, after.keys()));
            }
        }
    }

    private SecretBundle current(String envId) {
        return secrets.current(envId).map(vault::openBundle).orElseGet(SecretBundle::empty);
    }

    public void confirmNone(Draft draft, Env env) {
        try (SecretBundle none = SecretBundle.empty()) {
            write(draft, env, none, SecretCommand.ConfirmNone::new);
        }
    }

    /** Returns the effect of replacing the environment's secrets with this content. */
    SecretRestarts restarts(Env env, SecretBundle content) {
        List<ProcessSpec> processes = desired.processes(env).values().stream()
                .map(DesiredProcess::spec)
                .toList();
        Map<String, Integer> replicas = scales.of(env.id());
        Set<String> stopped = processes.stream()
                .filter(process -> process.schedule() != null
                        || replicas.getOrDefault(
                                        process.name(), process.scaling().min())
                                == 0)
                .map(ProcessSpec::name)
                .collect(Collectors.toSet());
        return new SecretRestarts(processes, stopped, desired.restartsSelectively() ? changedKeys(env, content) : null);
    }

    private @Nullable List<String> changedKeys(Env env, SecretBundle content) {
        try (SecretBundle before = current(env.id())) {
            return SecretEdit.compare(before, content).different();
        } catch (SealBrokenException | SecretVault.NoMaterialException e) {
            // A rollback must still be able to replace a damaged version.
            log.warn("every process restarts because the current secrets are unreadable env={}", env.id(), e);
            return null;
        }
    }

    /** Returns the id of the bundle if the draft adds a version. */
    Optional<String> write(Draft draft, Env env, SecretBundle content, Function<String, SecretCommand> command) {
        ReferencedSecrets.requireRetained(env, desired.processes(env).values(), secrets.keys(env.id()), content.keys());
        String orgId = requireNonNull(env.row().orgId());
        Optional<SecretBundleRow> bundle = secrets.bundle(env.id());
        SecretState before =
                secrets.current(env.id()).<SecretState>map(SecretVersion::state).orElse(new SecretState.Absent());
        String bundleId = bundle.map(b -> b.row().id()).orElseGet(() -> draft.newId("sb"));
        AggregateKey key = SecretBundleRow.key(bundleId);
        draft.target(key, bundle.map(b -> b.row().resourceVersion()).orElse(0))
                .id("env", env.id())
                .id("secret_bundle", bundleId)
                .resource(bundleId);
        try (OrgFingerprints.OrgKey orgKey = fingerprints.key(draft, orgId);
                SecretBytes canonical = content.canonical()) {
            String fingerprint = orgKey.fingerprint(canonical);
            String versionId = draft.newId("sv");
            SecretRestarts restarts = restarts(env, content);
            boolean changed = draft.decided(
                    SecretDecider.decide(before, command.apply(fingerprint), versionId, restarts.changedKeys()),
                    event -> event.encode(key, env.owner()));
            if (changed) {
                vault.put(
                        draft,
                        canonical,
                        new SealedMaterial.Place(orgId, env.id(), bundleId, versionId, fingerprint),
                        random);
                draft.require(new Precondition.Alive(env.key()), ErrorCode.NOT_FOUND, "the environment is deleted")
                        .race(new Precondition.Claim("secret_bundle_env", env.id(), key))
                        .id("secret_version", versionId)
                        .change(Change.update(
                                "secret_bundle",
                                bundleId,
                                env.name(),
                                content.keys().size() + " variables"));
                restarts.changes(content.keys()).forEach(draft::change);
            }
            return changed ? Optional.of(bundleId) : Optional.empty();
        }
    }
}
