package dev.vt.control.sites.env;

import com.fasterxml.jackson.databind.node.NullNode;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.sites.host.PhpVersions;
import dev.vt.control.sites.host.SshKeys;
import dev.vt.kernel.Json;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The settings of an environment that the job {@code env_configure} applies. */
@Ref("SiteEnvSettings")
public record EnvSettings(
        @Range(min = 32, max = 16384) int phpMemoryMb,
        @Range(min = 1, max = 16384) int phpUploadMb,
        @Range(min = 1, max = 3600) int phpMaxExecutionSeconds,
        @Range(min = 1, max = 256) int phpWorkers,
        boolean pageCache,
        boolean objectCache,

        @Doc("Whether WordPress may install and edit plugins and themes.")
        FileModifications fileModifications,

        boolean basicAuth,
        boolean mail,
        boolean cron,
        boolean outboundHttp,

        @Doc("Public keys that may use SSH and SFTP as the environment's user.") @Size(max = 20)
        List<@Text(max = 2000) String> sshKeys,

        @Doc("Paths that the health check requests in addition to its own.") @Size(max = 20)
        List<@Text(max = 500, pattern = "^/[!-~]*$") String> healthPaths,

        @Doc("Directories of the web root that all releases share, in addition to the uploads and the defaults.")
        @Size(max = 20)
        @OmitEmpty
        List<@Text(max = 200) String> persistentDirs,

        @Doc("One of the versions that the host offers, such as 8.4. Absent for the host's default.")
        @Text(max = 5, pattern = PhpVersions.PATTERN)
        @Nullable
        String phpVersion,

        @Nullable EnvRules rules)
        implements RequestReader.Rules {
    private static final Pattern DATA_DIRECTORY = Pattern.compile(
            "(?!(wp-admin|wp-includes|wp-content/uploads)(/|$)|wp-content(/(plugins|themes|mu-plugins))?$)"
                    + "\\w[\\w.-]*(/\\w[\\w.-]*){0,9}");

    public enum FileModifications {
        OPEN,
        LOCKED
    }

    /** A copy sends no mail, runs no cron and calls no other service, because a copied shop would bill real customers. */
    public static EnvSettings defaults(EnvKind kind) {
        boolean live = kind == EnvKind.PRODUCTION;
        return new EnvSettings(
                256,
                64,
                60,
                5,
                false,
                false,
                FileModifications.OPEN,
                !live,
                live,
                live,
                live,
                List.of(),
                List.of(),
                List.of(),
                null,
                null);
    }

    /** Returns the settings of a new copy: the defaults, with the PHP version and limits, health paths, persistent directories and rules of this environment. */
    public EnvSettings forCopy(EnvKind kind) {
        return defaults(kind)
                .with("php_memory_mb", phpMemoryMb)
                .with("php_upload_mb", phpUploadMb)
                .with("php_max_execution_seconds", phpMaxExecutionSeconds)
                .with("health_paths", healthPaths)
                .with("persistent_dirs", persistentDirs)
                .withPhpVersion(phpVersion)
                .withRules(rulesOrNone());
    }

    public EnvRules rulesOrNone() {
        return rules == null ? EnvRules.NONE : rules;
    }

    public EnvSettings withRules(EnvRules wanted) {
        return with("rules", wanted.equals(EnvRules.NONE) ? NullNode.instance : RecordJson.write(wanted));
    }

    /** @param version null for the host's default */
    public EnvSettings withPhpVersion(@Nullable String version) {
        return with("php_version", version == null ? NullNode.instance : version);
    }

    public EnvSettings withPageCache(boolean enabled) {
        return with("page_cache", enabled);
    }

    public EnvSettings withObjectCache(boolean enabled) {
        return with("object_cache", enabled);
    }

    public EnvSettings withFileModifications(FileModifications mode) {
        return with("file_modifications", JsonColumns.text(mode));
    }

    public EnvSettings withSshKeys(List<String> keys) {
        return with("ssh_keys", keys);
    }

    private EnvSettings with(String field, Object value) {
        return RecordJson.read(RecordJson.write(this).set(field, Json.toTree(value)), EnvSettings.class);
    }

    @Override
    public void check(Checks checks) {
        checks.that(
                sshKeys == null || sshKeys.stream().allMatch(key -> key != null && SshKeys.isPublicKey(key)),
                "/ssh_keys",
                "must be OpenSSH public keys, such as the content of ~/.ssh/id_ed25519.pub");
        checks.that(
                persistentDirs == null
                        || persistentDirs.stream()
                                .allMatch(path -> path != null
                                        && DATA_DIRECTORY.matcher(path).matches()),
                "/persistent_dirs",
                "must be relative paths such as wp-content/invoices, and not WordPress's own directories");
    }
}
