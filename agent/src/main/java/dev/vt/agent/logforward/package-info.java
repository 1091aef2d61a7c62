/**
 * Forwarding of workload logs to collectors, as OTLP, syslog, JSON lines over TCP, or rotated files. The cluster
 * configuration names the destinations and the environment whose secrets hold the credentials (ADR 151).
 *
 * <pre>
 * log segments ─► LogReader ─► LogForwarder ─► LogExporter ─► collector
 *                                   └─► log-forwarders/NAME.json: delivery checkpoint
 * </pre>
 *
 * <p><b>Architecture Invariant:</b> forwarding never slows a workload. A forwarder reads stored, already redacted logs
 * at its collector's pace and buffers one batch.
 */
@NullMarked
package dev.vt.agent.logforward;

import org.jspecify.annotations.NullMarked;
