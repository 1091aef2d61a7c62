/**
 * Workload logs on this node: captured from guests, stored in segment files and read by servers on request.
 *
 * <pre>
 * guest ring ─► guest channel ─► LogStore ─► logs/INSTANCE/BOOT-FIRSTSEQ.seg
 *                                                └─► LogReader ─► server, collector
 * </pre>
 *
 * <p>A segment is a sequence of records, each {@code length u32 | crc32c u32 | JSON}; the first identifies the
 * instance. A crash can tear only the tail, which the next writer truncates to the last complete record. A hole in the
 * guest's sequence numbers becomes a gap record in its place. A segment is compressed with gzip when it is full or a
 * new boot starts, transparently to readers.
 */
@NullMarked
package dev.vt.agent.log;

import org.jspecify.annotations.NullMarked;
