/**
 * Images on the client: pushing archives and layouts, building with a local container tool, and the org's registry logins.
 *
 * <p><b>Architecture Invariant:</b> the user's vt token goes only to the built-in registry, never to another one.
 */
@NullMarked
package dev.vt.cli.image;

import org.jspecify.annotations.NullMarked;
