/**
 * An org's logins at external image registries, one per registry host.
 *
 * <pre>
 * absent ──login──► stored ──login──► stored ──logout, org deleted──► deleted
 * </pre>
 *
 * <p><b>Architecture Invariant:</b> events and the view hold only the host. Username, password and CA certificates are in one side
 * record under envelope encryption, which is rewrapped and backed up like a secret. The API never returns the password.
 */
@NullMarked
package dev.vt.control.apps.registrylogin;

import org.jspecify.annotations.NullMarked;
