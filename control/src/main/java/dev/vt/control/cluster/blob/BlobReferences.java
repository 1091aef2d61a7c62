package dev.vt.control.cluster.blob;

import dev.vt.images.registry.BlobRef;
import java.time.Instant;
import java.util.List;

/** Finds the blobs that the log references. The registry implements it from its views. Thread-safe. */
public interface BlobReferences {
    /** Returns the id of the last event that changed any repository, or 0 if there is none. */
    long lastChange();

    /**
     * Returns the referenced manifests and their blobs.
     *
     * @param afterEvent considers only manifests changed after this event; 0 for all
     * @param deletedSince also includes manifests deleted after this time
     */
    List<BlobRef> find(long afterEvent, Instant deletedSince);
}
