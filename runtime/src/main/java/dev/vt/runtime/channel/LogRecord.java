package dev.vt.runtime.channel;

/**
 * A line of a workload's output.
 *
 * @param seq consecutive from 1 in each boot; a gap means that the guest's ring buffer dropped records
 * @param line at most 16 KiB of arbitrary bytes, without the line feed
 * @param truncated the line was longer, and the next record of this stream continues it
 * @param partial no line feed arrived within a second, and the next record of this stream may continue it
 */
public record LogRecord(long seq, Stream stream, byte[] line, boolean truncated, boolean partial) {
    public enum Stream {
        STDOUT,
        STDERR,
        /** Written by init: at most one line per transition. */
        SYSTEM
    }
}
