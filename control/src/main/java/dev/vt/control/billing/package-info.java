/**
 * Billing: what orgs reserved, and what that costs (ADR 216).
 *
 * <pre>
 * instance, volume, IPv4 and site events ──► metering ──┐
 *                                                       ├─► statement ──► budget ──► problems and alerts
 *                               price_list.set ──► price ┘
 * </pre>
 *
 * <p><b>Architecture Invariant:</b> no other domain depends on billing. It never stops or refuses a workload.
 */
@NullMarked
package dev.vt.control.billing;

import org.jspecify.annotations.NullMarked;
