/** The commands for single sign-on: identity providers, linked identities and group mappings. */
@NullMarked
package dev.vt.cli.sso;

import org.jspecify.annotations.NullMarked;
