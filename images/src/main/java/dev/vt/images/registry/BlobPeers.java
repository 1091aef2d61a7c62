package dev.vt.images.registry;

import dev.vt.images.OciDigest;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Replicates blobs to and from the other servers. Thread-safe; blocking calls time out with {@code UNAVAILABLE}. */
public interface BlobPeers {
    /** For a single-server registry, which has no peers. */
    BlobPeers NONE = new BlobPeers() {
        @Override
        public Map<OciDigest, Long> uploads(String repository, Set<OciDigest> digests) {
            return Map.of();
        }

        @Override
        public boolean have(BlobRef blob) {
            return false;
        }

        @Override
        public boolean fetch(List<BlobRef> blobs) {
            return false;
        }

        @Override
        public void replicate(List<BlobRef> blobs) {}

        @Override
        public void startReplication(BlobRef blob) {}
    };

    /** Returns the sizes of the blobs that were uploaded to the repository on another server. */
    Map<OciDigest, Long> uploads(String repository, Set<OciDigest> digests);

    /** Whether another server has the blob. */
    boolean have(BlobRef blob);

    /** Copies the blobs into this server's store. Returns false if one of them is on no other server. */
    boolean fetch(List<BlobRef> blobs);

    /** Returns once a majority of the voters, including this server, has all the blobs on disk. */
    void replicate(List<BlobRef> blobs);

    /**
     * Starts replicating a blob in the background, so that {@link #replicate} does not have to wait. May be skipped under
     * load.
     */
    void startReplication(BlobRef blob);
}
