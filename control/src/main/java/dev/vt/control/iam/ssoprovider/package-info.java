/**
 * OpenID Connect providers, which operators register for the cluster, and the client that talks to them. Only operators
 * choose the URLs, so they may be private addresses. The client secret is encrypted in a side record.
 */
@NullMarked
package dev.vt.control.iam.ssoprovider;

import org.jspecify.annotations.NullMarked;
