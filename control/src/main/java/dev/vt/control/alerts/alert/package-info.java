/**
 * Alerts: problems that have lasted, grouped by cause.
 *
 * <pre>
 * absent ──opened──► open ──updated──► open ──resolved──► resolved ──deleted, after the retention period──► absent
 * </pre>
 *
 * <p><b>Architecture Invariant:</b> this package knows no type of problem. Every source of the overview raises alerts.
 */
@NullMarked
package dev.vt.control.alerts.alert;

import org.jspecify.annotations.NullMarked;
