/** Encodes and parses PROXY protocol version 2 headers. This package does no I/O. */
@NullMarked
package dev.vt.edge.proxy;

import org.jspecify.annotations.NullMarked;
