/**
 * A preview owns one environment, the releases built for it, and at most one database fork. A request only records the wanted release and the
 * expiry; the leader does the rest in steps that can be repeated.
 *
 * <pre>
 * up ─► preparing ─► started, or failed ─► (up) preparing
 * any phase ─► expiry, down, loss of the policy or the environment ─► deleting ─► deleted
 * </pre>
 *
 * <p><b>Architecture Invariant:</b> it receives no webhook and holds no token of a forge, so no lost message can leak a preview.
 */
@NullMarked
package dev.vt.control.previews.preview;

import org.jspecify.annotations.NullMarked;
