package dev.vt.images.rootfs;

/**
 * The eviction thresholds of the image cache.
 *
 * @param quotaBytes the size limit; eviction starts above 90% of it and stops at 70%
 * @param minFreeRatio eviction also starts when less than this fraction of the disk is free, 0 to 1
 */
public record CacheLimits(long quotaBytes, double minFreeRatio) {
    private static final long MAX_QUOTA = 100L << 30;

    /** A fifth of the disk, at most 100 GiB. */
    public static CacheLimits ofDisk(long diskBytes) {
        return new CacheLimits(Math.min(diskBytes / 5, MAX_QUOTA), 0.1);
    }
}
