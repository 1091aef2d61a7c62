/**
 * Quotas: the limits on what an org may use, and its current usage.
 *
 * <pre>
 * quota.set ─► quotas (org, dimension) ──┐
 * app, env, route, instance, exec        ├─► precondition quota(org, deltas) of the batch that uses more
 *   events ─► quota_usage (org, dim.) ───┘        refused: quota_exceeded, or the group is blocked: org_quota_exceeded:…
 * </pre>
 *
 * <p>An org's own limit overrides its tier's. The default tier is {@code unlimited}, which suits a small team that owns
 * its machines. A resource counts until it is deleted, and an instance until it is reported stopped. The precondition
 * is checked when the batch is applied, so concurrent requests cannot exceed a limit. Lowering a limit prevents growth
 * but stops nothing that is running.
 *
 * <p>To count a new resource type, add its events to {@code UsageProjection} and the precondition to its creation.
 */
@NullMarked
package dev.vt.control.iam.quota;

import org.jspecify.annotations.NullMarked;
