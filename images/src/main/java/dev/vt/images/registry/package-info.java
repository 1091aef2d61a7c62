/**
 * The registry built into every server: version 2 of the OCI distribution protocol, served at {@code /v2/}.
 *
 * <pre>
 * RegistryService ──► RegistryCatalog   manifests and tags: authoritative, and the same on every server
 *        │       └──► RegistryLeader    forwards catalog changes to the leader
 *        ├──► RegistryStore             content by digest, on this server's disk
 *        └──► BlobPeers                 replicas of the content on other servers
 * </pre>
 *
 * <p>A manifest enters the catalog only after it and its blobs are on disk on a majority of servers. A server that
 * lacks requested content fetches it from a peer. An upload stays on the server where it started.
 *
 * <p>Repositories share blobs on disk, but access is per repository: a blob is visible only if a manifest in the
 * repository references it, or it was uploaded there, or mounted from a repository that the caller may read.
 */
@NullMarked
package dev.vt.images.registry;

import org.jspecify.annotations.NullMarked;
