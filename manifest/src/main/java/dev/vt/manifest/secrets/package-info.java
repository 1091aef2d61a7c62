/**
 * The secrets file, format v1. {@code vt secrets import} reads it, the server encrypts it, and workloads find it at
 * {@code /run/secrets/platform.env}. The CLI, the server and tests share this implementation; the guest treats the file
 * as opaque bytes.
 *
 * <p><b>Architecture Invariant:</b> values are held in {@link dev.vt.manifest.secrets.SecretBytes} or byte arrays,
 * never in strings. Errors carry a line, key and code, never a value.
 */
@NullMarked
package dev.vt.manifest.secrets;

import org.jspecify.annotations.NullMarked;
