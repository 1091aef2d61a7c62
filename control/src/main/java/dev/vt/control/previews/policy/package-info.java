/**
 * The preview policy of an app. It belongs to the app's template environment, whose secrets and egress rules each preview copies, and it ends with
 * that environment. Only admins change it, because the author of a branch controls the manifest.
 */
@NullMarked
package dev.vt.control.previews.policy;

import org.jspecify.annotations.NullMarked;
