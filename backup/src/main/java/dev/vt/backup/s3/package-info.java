/**
 * A small S3 client (ADR 187). The continuous backup stores its objects with it, and the restic engine uses it to find
 * the region of a bucket and to check that the bucket exists. It never creates a bucket.
 */
@NullMarked
package dev.vt.backup.s3;

import org.jspecify.annotations.NullMarked;
