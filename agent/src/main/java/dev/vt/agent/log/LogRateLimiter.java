package dev.vt.agent.log;

/** A token bucket that limits the log bytes of one instance. Guarded by its owner's lock. */
final class LogRateLimiter {
    private final long burst;
    private long left;
    private long atMs;

    LogRateLimiter(LogLimits limits) {
        this.burst = limits.burst();
        this.left = burst;
    }

    /** Takes tokens for all of the bytes, or none. */
    boolean take(int bytes, long nowMs, long bytesPerSecond) {
        if (nowMs > atMs) {
            // Cap the elapsed time at what refills the bucket, so that the product cannot overflow.
            long elapsed = Math.min(nowMs - atMs, 1000 * (1 + burst / Math.max(1, bytesPerSecond)));
            left = Math.min(burst, left + elapsed * bytesPerSecond / 1000);
            atMs = nowMs;
        }
        if (bytes > left) {
            return false;
        }
        left -= bytes;
        return true;
    }
}
