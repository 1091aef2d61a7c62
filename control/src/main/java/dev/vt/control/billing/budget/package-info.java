/**
 * Monthly budgets, at most one for each org and project. A budget that is 80% or 100% spent is a problem, which the alerts
 * domain delivers like any other.
 */
@NullMarked
package dev.vt.control.billing.budget;

import org.jspecify.annotations.NullMarked;
