/**
 * The registry client: resolves tags to digests, pulls manifests and blobs by digest, and pushes local images.
 *
 * <p>Sizes and digests of manifests, configurations and blobs are verified as they stream. Credentials are sent to the
 * registry host and the token service that it names, and are dropped on a redirect to another host. Plain HTTP is used
 * only for listed registries.
 */
@NullMarked
package dev.vt.images.client;

import org.jspecify.annotations.NullMarked;
