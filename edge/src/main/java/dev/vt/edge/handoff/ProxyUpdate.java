package dev.vt.edge.handoff;

import dev.vt.api.edge.EdgeCertificates;
import dev.vt.api.edge.EdgeTableChange;
import org.jspecify.annotations.Nullable;

/**
 * The configuration changes since the previous update. Sent at least once a second, and answered by one
 * {@link ProxyReport}.
 *
 * @param routes the change to the table of HTTP routes; null if unchanged
 * @param certificates null if unchanged
 * @param draining whether clients are asked to close their connections
 * @param probing whether backends are probed periodically
 */
public record ProxyUpdate(
        @Nullable EdgeTableChange routes, @Nullable EdgeCertificates certificates, boolean draining, boolean probing) {}
