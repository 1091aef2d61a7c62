package dev.vt.control.storage.volumebackup;

import dev.vt.api.node.BackupStore;
import dev.vt.control.cluster.backupstore.Rehearsal;
import dev.vt.control.cluster.backupstore.StoreRecords;
import dev.vt.control.cluster.backupstore.StoreRecords.Credentials;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.manifest.secrets.SecretBundle;
import dev.vt.manifest.secrets.SecretBytes;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the backup stores of the cluster configuration: {@code NAME=dir:/PATH}, or
 * {@code NAME=s3:https://HOST/BUCKET[/PREFIX] [ENV]}. The credentials of an S3 store are those that {@code vt backups setup} stored, or with
 * {@code ENV} the secrets of that environment whose names start with the store's name. New backups go to the first store. Thread-safe.
 */
public final class BackupStores {
    private static final Pattern S3 = Pattern.compile("s3:(https?://[^/]+)/([^/ ]+)/?([^ ]*)(?: (.+))?");

    /** Also accepts a whole entry of the configuration, and a plain path. */
    private static final Pattern TYPED = Pattern.compile(
            "(?:[a-z][a-z0-9-]*=)?((?:dir:)?/.*|s3:https?://[A-Za-z0-9._:\\[\\]-]+/[a-z0-9.-]+(?:/[A-Za-z0-9._/-]*)?(?: env_[0-9a-z]+)?)");

    private final Supplier<List<String>> configured;
    private final Function<String, SecretBundle> secrets;
    private final Function<String, Credentials> stored;
    private final BooleanSupplier readOnly;

    /**
     * @param configured read on every call
     * @param secrets returns the current secrets of an environment
     */
    public static BackupStores of(
            Supplier<List<String>> configured,
            Function<String, SecretBundle> secrets,
            StateReader state,
            KeyWrapper keys) {
        return new BackupStores(
                configured,
                secrets,
                new StoreRecords(state, keys, new SecureRandom())::credentials,
                () -> Rehearsal.isOn(state));
    }

    BackupStores(
            Supplier<List<String>> configured,
            Function<String, SecretBundle> secrets,
            Function<String, Credentials> stored,
            BooleanSupplier readOnly) {
        this.stored = stored;
        this.readOnly = readOnly;
        this.configured = configured;
        this.secrets = secrets;
    }

    public List<String> names() {
        return configured.get().stream().map(BackupStores::name).toList();
    }

    /** Returns the store for new backups. */
    public Optional<String> first() {
        return names().stream().findFirst().filter(_ -> allowWrites());
    }

    /** False in a rehearsal. */
    public boolean allowWrites() {
        return !readOnly.getAsBoolean();
    }

    /**
     * @throws dev.vt.control.crypto.masterkey.MasterKeyUnavailableException if this server cannot decrypt the
     *     credentials
     */
    public Optional<BackupStore> open(String name) {
        return configured.get().stream()
                .filter(line -> name(line).equals(name))
                .findFirst()
                .map(line -> {
                    String where = line.substring(name.length() + 1);
                    Matcher s3 = S3.matcher(where);
                    return s3.matches() ? s3(name, s3) : directory(name, where.substring("dir:".length()));
                })
                .map(store -> allowWrites() ? store : store.asReadOnly());
    }

    public static BackupStore directory(String name, String path) {
        return new BackupStore(name, "dir", path, null, null, null, null, false, null, null, null);
    }

    private BackupStore s3(String name, Matcher where) {
        String env = where.group(4);
        if (env == null) {
            return s3(
                    name, where, stored.apply(s3(name, where, Credentials.NONE).location()));
        }
        try (SecretBundle bundle = secrets.apply(env)) {
            Map<String, SecretBytes> values = bundle.values();
            String prefix = name.toUpperCase(Locale.ROOT).replace('-', '_') + "_";
            return s3(name, where, Credentials.of(setting -> text(values.get(prefix + setting))));
        }
    }

    /** Parses a location that an operator typed. Returns empty if it is not valid. */
    public static Optional<BackupStore> parse(String location, Credentials credentials) {
        Matcher typed = TYPED.matcher(location);
        if (!typed.matches()) {
            return Optional.empty();
        }
        Matcher s3 = S3.matcher(typed.group(1));
        return Optional.of(
                s3.matches()
                        ? s3("store", s3, credentials)
                        : directory("store", typed.group(1).replaceFirst("^dir:", "")));
    }

    private static BackupStore s3(String name, Matcher where, Credentials credentials) {
        String endpoint = where.group(1);
        return new BackupStore(
                name,
                "s3",
                null,
                endpoint,
                credentials.region(),
                where.group(2),
                where.group(3),
                // Use path-style URLs except on AWS: other providers often have no DNS name per bucket. The
                // wildcard certificate of AWS does not cover a bucket name with dots.
                !endpoint.endsWith(".amazonaws.com") || where.group(2).contains("."),
                credentials.accessKeyId(),
                credentials.secretAccessKey(),
                credentials.caPem());
    }

    private static @Nullable String text(@Nullable SecretBytes value) {
        return value == null ? null : new String(value.reveal(), StandardCharsets.UTF_8).strip();
    }

    public static String name(String line) {
        return line.substring(0, line.indexOf('='));
    }
}
