/**
 * Replicates the registry's blobs and manifests between servers (ADR 48). The log records which manifests exist
 * ({@code apps.registry}); this package stores their bytes on the servers that need them.
 *
 * <pre>
 * push        ReplicatedBlobs.secure ── KeepBlobs ──► every other voter ── ReadBlob ──► a server that has it
 * pull        ReplicatedBlobs.fetch  ── ReadBlob ───► a server that has it
 * background  BlobUpkeep fetches missing referenced blobs, and deletes those unreferenced for a day
 * </pre>
 *
 * <p><b>Architecture Invariant:</b> content from another server is never trusted. It may be no larger than the log
 * states, and is stored only if its SHA-256 matches.
 *
 * <p><b>Architecture Invariant:</b> no message deletes a blob. Each server deletes the blobs that its own views do not
 * reference, after confirming that the views are up to date.
 */
@NullMarked
package dev.vt.control.cluster.blob;

import org.jspecify.annotations.NullMarked;
