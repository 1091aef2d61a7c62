/**
 * The access review: one report of all members, grants and service principals of an org with their last use, and its sign-off.
 *
 * <p>A sign-off names the digest of the report that the reviewer read, and is refused if access has changed since. The digest covers who has which
 * scopes on what, but not the times of use or the names of resources.
 */
@NullMarked
package dev.vt.control.iam.review;

import org.jspecify.annotations.NullMarked;
