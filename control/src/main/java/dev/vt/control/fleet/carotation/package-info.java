/**
 * The change of the cluster's certificate authority (security.md SC-7, ADR 92). Keys and certificates are {@link dev.vt.control.ca}'s;
 * here is who must go by them before the next step is taken.
 *
 * <pre>
 * settled ── rotate ──► trusting ────────────► issuing ────────────► settled
 *                       both are trusted,      the new one issues,   the old one is trusted no more
 *                       the old one issues     the old key is gone
 * </pre>
 *
 * <p>A step is taken by itself once everybody goes by the last one and {@code certificates.overlap_hours} have passed, which is time for
 * people to give their tools the new certificate; an operator may take it earlier, and without those who cannot be reached.
 *
 * <p>Nobody is called: a node or edge says with each heartbeat which authorities it knows, and is sent those in force while they differ.
 * Servers read them in the log, and tell each other with each comparison whom they hear.
 */
@NullMarked
package dev.vt.control.fleet.carotation;

import org.jspecify.annotations.NullMarked;
