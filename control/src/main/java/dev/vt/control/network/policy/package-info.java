/**
 * Openings between environments of one org (network.md P8): instances of one may open a TCP port of another's. Without any, an
 * environment reaches only itself.
 *
 * <pre>
 * created ──► in force on every node that has instances of either ──► deleted: open connections end (P11)
 * </pre>
 *
 * <p>A policy belongs to the environment that it opens: who may change that one decides. It goes with either environment. What
 * packets make of it is {@code dev.vt.overlay.filter}'s.
 */
@NullMarked
package dev.vt.control.network.policy;

import org.jspecify.annotations.NullMarked;
