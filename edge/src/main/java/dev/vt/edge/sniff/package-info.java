/**
 * Extracts the server name (SNI) from the first bytes of a TLS connection, without terminating TLS. This package does
 * no I/O.
 */
@NullMarked
package dev.vt.edge.sniff;

import org.jspecify.annotations.NullMarked;
