package dev.vt.images.rootfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.images.RegistryCredentials;
import dev.vt.images.client.FaultyProxy.Fault;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two orgs share one node's cache. */
class CacheGrantsTest {
    private static final RegistryCredentials ANONYMOUS = RegistryCredentials.anonymous();

    @TempDir
    Path directory;

    private TestRegistry registry;
    private ImageRequest image;

    @BeforeEach
    void start() throws Exception {
        registry = new TestRegistry(directory);
        image = registry.push("web", 1000);
    }

    @AfterEach
    void stop() {
        registry.close();
    }

    /** Opens the cache each time, as after a restart of the agent. */
    private RootFilesystem pull(String org, RegistryCredentials credentials) throws Exception {
        return registry.cache(directory.resolve("cache"), new CacheLimits(1L << 30, 0))
                .rootfs(
                        new ImageRequest(
                                image.repository(), image.digest(), "linux", "amd64", image.route(), org, false),
                        credentials);
    }

    private void refuse(String pathPart, int status) {
        registry.proxy.script(
                (method, path, nth) -> path.contains(pathPart) ? new Fault.Status(status, "", "") : new Fault.None());
    }

    @Test
    void aPrivateImageIsUsedFromTheCacheOnlyByTheOrgThatPulledIt() throws Exception {
        RootFilesystem root = pull("org_a", TestRegistry.TOKEN);
        refuse("/", 401);

        assertThatThrownBy(() -> pull("org_b", ANONYMOUS)).hasMessageContaining("requires a login");
        assertThat(pull("org_a", ANONYMOUS)).isEqualTo(root);
    }

    @Test
    void servingTheManifestWithoutItsBlobsGivesNoAccess() throws Exception {
        RootFilesystem root = pull("org_a", TestRegistry.TOKEN);
        refuse("/blobs/", 404);
        assertThatThrownBy(() -> pull("org_b", TestRegistry.TOKEN)).hasMessageContaining("lacks content");

        // With the root file system evicted, the cached layers do not help either.
        Files.delete(root.path());
        assertThatThrownBy(() -> pull("org_b", ANONYMOUS)).hasMessageContaining("lacks content");
    }

    @Test
    void anOrgWithItsOwnLoginSharesTheRootAfterOneDownload() throws Exception {
        RootFilesystem root = pull("org_a", TestRegistry.TOKEN);
        assertThat(pull("org_b", TestRegistry.TOKEN)).isEqualTo(root);

        refuse("/", 401);
        assertThat(pull("org_b", ANONYMOUS)).isEqualTo(root);
        assertThatThrownBy(() -> pull("org_c", ANONYMOUS)).hasMessageContaining("requires a login");
    }

    @Test
    void pullAlwaysNeedsTheManifestFromTheRegistryButReusesCachedLayers() throws Exception {
        RootFilesystem root = pull("org_a", TestRegistry.TOKEN);
        LocalImageCache cache = registry.cache(directory.resolve("cache"), new CacheLimits(1L << 30, 0));
        ImageRequest always =
                new ImageRequest(image.repository(), image.digest(), "linux", "amd64", image.route(), "org_a", true);

        refuse("/blobs/", 404);
        assertThat(cache.rootfs(always, TestRegistry.TOKEN)).isEqualTo(root);

        refuse("/", 401);
        assertThatThrownBy(() -> cache.rootfs(always, ANONYMOUS)).hasMessageContaining("requires a login");
        assertThat(pull("org_a", ANONYMOUS)).isEqualTo(root);
    }

    @Test
    void aPublicImageIsSharedWithoutADownload() throws Exception {
        RootFilesystem root = pull("org_a", ANONYMOUS);
        refuse("/", 401);
        assertThat(pull("org_b", ANONYMOUS)).isEqualTo(root);
    }
}
