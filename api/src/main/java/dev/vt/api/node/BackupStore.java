package dev.vt.api.node;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import org.jspecify.annotations.Nullable;

/**
 * The location of backups, with the node's credentials for it. Must never be stored or logged.
 *
 * @param name the store's name in the cluster configuration
 * @param kind {@code dir} or {@code s3}
 * @param path a directory that all nodes share; {@code dir} only
 * @param endpoint the URL with its scheme; {@code s3} only
 * @param ca the endpoint's CA certificate as PEM, if it is not a public CA
 * @param readOnly true if nothing may be written to the store, not even a lock; otherwise absent
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BackupStore(
        String name,
        String kind,
        @Nullable String path,
        @Nullable String endpoint,
        @Nullable String region,
        @Nullable String bucket,
        @Nullable String prefix,
        boolean pathStyle,
        @Nullable String accessKeyId,
        @Nullable String secretAccessKey,
        @Nullable String ca,
        @Nullable Boolean readOnly) {
    /** A store that may be written. */
    public BackupStore(
            String name,
            String kind,
            @Nullable String path,
            @Nullable String endpoint,
            @Nullable String region,
            @Nullable String bucket,
            @Nullable String prefix,
            boolean pathStyle,
            @Nullable String accessKeyId,
            @Nullable String secretAccessKey,
            @Nullable String ca) {
        this(name, kind, path, endpoint, region, bucket, prefix, pathStyle, accessKeyId, secretAccessKey, ca, null);
    }

    public BackupStore asReadOnly() {
        return new BackupStore(
                name, kind, path, endpoint, region, bucket, prefix, pathStyle, accessKeyId, secretAccessKey, ca, true);
    }

    public boolean allowsWrites() {
        return readOnly == null || !readOnly;
    }

    /** Returns the location as in the cluster configuration. It has no credentials. */
    public String location() {
        return path != null
                ? "dir:" + path
                : "s3:" + endpoint + "/" + bucket + (prefix == null || prefix.isEmpty() ? "" : "/" + prefix);
    }

    @Override
    public String toString() {
        return "BackupStore[" + name + ", " + kind + "]";
    }
}
