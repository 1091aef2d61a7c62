/**
 * The documents that servers and agents exchange, as JSON with snake-case names. Hashes are computed over the RFC 8785
 * form.
 */
@NullMarked
package dev.vt.api.node;

import org.jspecify.annotations.NullMarked;
