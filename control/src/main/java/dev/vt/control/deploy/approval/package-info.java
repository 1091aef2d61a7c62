/**
 * Deploy approvals: a second person's consent to the hash of a plan. The batch that records the consent also starts
 * the deploy, so an approval cannot be used twice or for another plan.
 *
 * <pre>
 * pending ─► approved     by an admin other than the requester and the issuers of its credentials
 *         ─► overridden   by any admin, with a reason; raises an alert
 *         ─► rejected     by an admin or the requester
 *         ─► expired      after a day
 * </pre>
 */
@NullMarked
package dev.vt.control.deploy.approval;

import org.jspecify.annotations.NullMarked;
