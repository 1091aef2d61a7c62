package dev.vt.control.cluster.blob;

import dev.vt.control.cluster.membership.Servers.Server;
import dev.vt.images.OciDigest;
import dev.vt.images.registry.BlobRef;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The blocking client for blob requests to other servers. Responses must be verified. Thread-safe. */
public interface BlobTransport {
    /**
     * Returns the sizes, in bytes, of the given blobs that the server has.
     *
     * @param repository considers only blobs uploaded to this repository on that server; empty for all blobs on its
     *     disk
     */
    Map<OciDigest, Long> find(Server server, String repository, Collection<OciDigest> digests) throws IOException;

    /**
     * Asks the server to store the blobs, and returns once all are on its disk.
     *
     * @throws IOException if that does not happen within the limit
     */
    void keep(Server server, List<BlobRef> blobs, Duration limit) throws IOException;

    /**
     * Streams a blob from an offset. The content may be truncated or wrong. The caller must close the stream.
     *
     * @param limit the timeout for the whole transfer
     * @throws BlobAbsentException if the server reports that it does not have the blob
     */
    InputStream read(Server server, OciDigest digest, long offset, Duration limit) throws IOException;
}
