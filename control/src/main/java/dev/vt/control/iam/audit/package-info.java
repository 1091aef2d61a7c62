/**
 * The audit log: a record of security-relevant actions. Each record is appended in the same batch as its action, so an
 * action that cannot be audited does not happen.
 */
@NullMarked
package dev.vt.control.iam.audit;

import org.jspecify.annotations.NullMarked;
