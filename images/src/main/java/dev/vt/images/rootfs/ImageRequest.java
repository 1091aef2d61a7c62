package dev.vt.images.rootfs;

import dev.vt.images.ImageReference;
import dev.vt.images.OciDigest;
import dev.vt.images.Platform;
import dev.vt.images.client.RegistryRoute;
import dev.vt.images.client.RegistryTrust;

/**
 * An image that a node needs.
 *
 * @param repository {@code host[:port]/path} to pull from if the digest is not cached
 * @param digest {@code sha256:…} of the per-architecture manifest
 * @param os the required operating system
 * @param arch the required architecture
 * @param route how to connect to the registry
 * @param tenant the org that needs the image; empty for a standalone VM
 * @param pullAlways whether the registry must serve the manifest even if the image is cached
 */
public record ImageRequest(
        String repository,
        String digest,
        String os,
        String arch,
        RegistryRoute route,
        String tenant,
        boolean pullAlways) {
    /** Creates a request without an org that allows any address and trusts the system's CAs. */
    public ImageRequest(String repository, String digest, String os, String arch, boolean plainHttp) {
        this(repository, digest, os, arch, RegistryRoute.unguarded(plainHttp, RegistryTrust.SYSTEM), "", false);
    }

    public ImageReference reference() {
        return ImageReference.ofDigest(repository, OciDigest.parse(digest));
    }

    public Platform platform() {
        return new Platform(os, arch);
    }
}
