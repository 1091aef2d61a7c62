package dev.vt.control.storage.volumebackup;

import dev.vt.api.node.BackupStore;
import dev.vt.manifest.secrets.SecretBundle;
import dev.vt.manifest.secrets.SecretBytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the backup stores of the cluster configuration: {@code NAME=dir:/PATH}, or
 * {@code NAME=s3:https://HOST/BUCKET[/PREFIX] ENV}. The credentials of an S3 store are the secrets of that environment
 * whose names start with the store's name. New backups go to the first store. Thread-safe.
 */
public final class BackupStores {
    private static final Pattern S3 = Pattern.compile("s3:(https?://[^/]+)/([^/ ]+)/?([^ ]*)(?: (.+))?");

    /** Also accepts a whole entry of the configuration, and a plain path. */
    private static final Pattern TYPED = Pattern.compile(
            "(?:[a-z][a-z0-9-]*=)?((?:dir:)?/.*|s3:https?://[A-Za-z0-9._:\\[\\]-]+/[a-z0-9.-]+(?:/[A-Za-z0-9._/-]*)?(?: env_[0-9a-z]+)?)");

    private final Supplier<List<String>> configured;
    private final Function<String, SecretBundle> secrets;

    /**
     * @param configured read on every call
     * @param secrets returns the current secrets of an environment
     */
    public BackupStores(Supplier<List<String>> configured, Function<String, SecretBundle> secrets) {
        this.configured = configured;
        this.secrets = secrets;
    }

    public List<String> names() {
        return configured.get().stream().map(BackupStores::name).toList();
    }

    public Optional<String> first() {
        return names().stream().findFirst();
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
                });
    }

    public static BackupStore directory(String name, String path) {
        return new BackupStore(name, "dir", path, null, null, null, null, false, null, null, null);
    }

    private BackupStore s3(String name, Matcher where) {
        String env = where.group(4);
        try (SecretBundle bundle = env == null ? SecretBundle.empty() : secrets.apply(env)) {
            Map<String, SecretBytes> values = bundle.values();
            String prefix = name.toUpperCase(Locale.ROOT).replace('-', '_') + "_";
            return s3(name, where, setting -> text(values.get(prefix + setting)));
        }
    }

    /**
     * Parses a location that an operator typed. Returns empty if it is not valid.
     *
     * @param settings returns {@code ACCESS_KEY_ID}, {@code SECRET_ACCESS_KEY}, {@code REGION} and {@code CA_PEM}
     */
    public static Optional<BackupStore> parse(String location, Function<String, @Nullable String> settings) {
        Matcher typed = TYPED.matcher(location);
        if (!typed.matches()) {
            return Optional.empty();
        }
        Matcher s3 = S3.matcher(typed.group(1));
        return Optional.of(
                s3.matches()
                        ? s3("store", s3, settings)
                        : directory("store", typed.group(1).replaceFirst("^dir:", "")));
    }

    private static BackupStore s3(String name, Matcher where, Function<String, @Nullable String> settings) {
        String endpoint = where.group(1);
        return new BackupStore(
                name,
                "s3",
                null,
                endpoint,
                settings.apply("REGION"),
                where.group(2),
                where.group(3),
                // Use path-style URLs except on AWS: other providers often have no DNS name per bucket. The
                // wildcard certificate of AWS does not cover a bucket name with dots.
                !endpoint.endsWith(".amazonaws.com") || where.group(2).contains("."),
                settings.apply("ACCESS_KEY_ID"),
                settings.apply("SECRET_ACCESS_KEY"),
                settings.apply("CA_PEM"));
    }

    private static @Nullable String text(@Nullable SecretBytes value) {
        return value == null ? null : new String(value.reveal(), StandardCharsets.UTF_8).strip();
    }

    private static String name(String line) {
        return line.substring(0, line.indexOf('='));
    }
}
