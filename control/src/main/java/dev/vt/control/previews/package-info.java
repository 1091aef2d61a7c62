/** Previews: short-lived environments for branches, within a policy that admins set on the app (ADR 211). */
@NullMarked
package dev.vt.control.previews;

import org.jspecify.annotations.NullMarked;
