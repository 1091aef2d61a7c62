/**
 * Value types shared by the image packages: references, digests, platforms, image configurations, credentials and
 * failure codes.
 *
 * <p>Users name an image as {@code host/path:tag}. The control plane resolves that to digests once
 * ({@code images.client}). Nodes pull only by digest, merge the layers in memory ({@code images.layer}) and build one
 * read-only root file system per digest ({@code images.rootfs}). {@code images.registry} is the registry built into
 * every server, and {@code images.layout} reads and writes images on disk.
 *
 * <p><b>Architecture Invariant:</b> no layer is ever unpacked onto the host, and nothing from an image runs outside a
 * VM.
 */
@NullMarked
package dev.vt.images;

import org.jspecify.annotations.NullMarked;
