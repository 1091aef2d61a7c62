package dev.vt.images.rootfs;

import dev.vt.images.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Records which tenants may use cached content that was pulled with credentials. Knowing a digest is not enough, because a tenant's
 * own registry can list any digest in a manifest: a tenant gets a grant only by downloading the bytes itself. Thread-safe.
 *
 * <p>{@code access/NAME/TENANT} is one grant. Content without a directory here is public.
 */
final class CacheGrants {
    /** Far longer than a build takes, whose grant is recorded before its result exists. */
    private static final Duration KEPT_WITHOUT_CONTENT = Duration.ofDays(1);

    /**
     * The tenant on whose behalf an image is pulled.
     *
     * @param id an org id; empty for standalone VMs
     * @param authenticated whether it pulls with credentials
     */
    record Tenant(String id, boolean authenticated) {
        String fileName() {
            return id.isEmpty() ? "cluster" : id.replaceAll("[^a-z0-9_]", "-");
        }
    }

    private final Path directory;

    CacheGrants(Path cache) throws IOException {
        this.directory = Files.createDirectories(cache.resolve("access"));
    }

    boolean isPublic(String name) {
        return Files.notExists(directory.resolve(name));
    }

    boolean allows(String name, Tenant tenant) {
        return isPublic(name) || Files.exists(directory.resolve(name).resolve(tenant.fileName()));
    }

    /** Restricts the content to its grants and adds one. Call it before the content appears in the cache. */
    synchronized void grant(String name, Tenant tenant) throws IOException {
        Path grants = Files.createDirectories(directory.resolve(name));
        DurableFiles.syncDirectory(directory);
        DurableFiles.write(grants.resolve(tenant.fileName()), new byte[0]);
    }

    synchronized void makePublic(String name) {
        DurableFiles.deleteTree(directory.resolve(name));
    }

    /** Removes the grants of content that is no longer cached. */
    synchronized void prune(Predicate<String> cached, Instant now) throws IOException {
        List<Path> entries;
        try (Stream<Path> listed = Files.list(directory)) {
            entries = listed.toList();
        }
        for (Path entry : entries) {
            if (!cached.test(String.valueOf(entry.getFileName()))
                    && Files.getLastModifiedTime(entry).toInstant().isBefore(now.minus(KEPT_WITHOUT_CONTENT))) {
                DurableFiles.deleteTree(entry);
            }
        }
    }
}
