/**
 * The security policy of an org. Its rules about sign-in and token age are checked whenever a credential is used, so a
 * new rule also covers existing tokens and open streams. The deploy domain enforces the rules about images and approvals.
 */
@NullMarked
package dev.vt.control.iam.orgpolicy;

import org.jspecify.annotations.NullMarked;
