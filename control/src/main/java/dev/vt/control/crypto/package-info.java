/**
 * Keys: the master key that encrypts stored secrets, and the certificate authority of the cluster. The domain has no
 * endpoints, so it has no wiring class; {@code cluster.ClusterDomain} creates its objects.
 */
@NullMarked
package dev.vt.control.crypto;

import org.jspecify.annotations.NullMarked;
