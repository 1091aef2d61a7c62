package dev.vt.control.apps.registry;

import dev.vt.control.framework.resource.Leadership;
import dev.vt.images.MediaTypes;
import dev.vt.images.OciDigest;
import dev.vt.images.disk.DiskImage;
import dev.vt.images.registry.BlobPeers;
import dev.vt.images.registry.BlobRef;
import dev.vt.images.registry.RegistryAccess;
import dev.vt.images.registry.RegistryCatalog;
import dev.vt.images.registry.RegistryException;
import dev.vt.images.registry.RegistryStore;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Stores imported disks in repositories that belong to no org, so only nodes can pull them. They have no tags, so
 * retention frees them once no VM needs them. Runs on the leader; thread-safe.
 */
public final class ClusterImages {
    /** The name of an org cannot contain an underscore. */
    private static final String NAMESPACE = "vt_cluster/";

    /** Each attempt waits for the replication, which continues in between. */
    private static final int MAX_ATTEMPTS = 60;

    private static final Duration BACKOFF = Duration.ofSeconds(2);

    private final RegistryStore store;
    private final BlobPeers peers;
    private final Repositories repositories;
    private final Leadership leadership;

    ClusterImages(RegistryStore store, BlobPeers peers, Repositories repositories, Leadership leadership) {
        this.store = store;
        this.peers = peers;
        this.repositories = repositories;
        this.leadership = leadership;
    }

    static boolean owns(String repository) {
        return repository.startsWith(NAMESPACE);
    }

    /**
     * Stores an image with this layer on a majority of the servers. Nothing remains if reading the layer fails.
     *
     * @param name a valid part of a repository's path
     * @return {@code REPOSITORY@DIGEST}
     * @throws RegistryException if the servers cannot store it
     */
    public String add(RegistryAccess.Author author, String name, InputStream layer)
            throws IOException, InterruptedException {
        BlobRef stored = store.add(layer);
        peers.startReplication(stored);
        byte[] config = DiskImage.config(stored.digest());
        BlobRef configBlob = put(config);
        BlobRef manifest = put(DiskImage.manifest(config, stored.digest(), stored.size()));
        RegistryCatalog.Push push = new RegistryCatalog.Push(
                new RegistryCatalog.Manifest(manifest.digest(), MediaTypes.OCI_MANIFEST, manifest.size()),
                Optional.empty(),
                List.of(configBlob, stored),
                Optional.empty());
        for (int attempt = 1; ; attempt++) {
            try {
                peers.replicate(List.of(configBlob, stored, manifest));
                repositories.push(author, NAMESPACE + name, push);
                return NAMESPACE + name + "@" + manifest.digest();
            } catch (RegistryException e) {
                if (e.code() != RegistryException.Code.UNAVAILABLE
                        || attempt == MAX_ATTEMPTS
                        || leadership.epoch().isEmpty()) {
                    throw e;
                }
                Thread.sleep(BACKOFF);
            }
        }
    }

    private BlobRef put(byte[] content) throws IOException {
        OciDigest digest = OciDigest.of(content);
        store.put(digest, content);
        return new BlobRef(digest, content.length);
    }
}
