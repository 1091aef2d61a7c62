package dev.vt.cli.billing;

import dev.vt.manifest.ProcessSpec;

/** How much more a plan reserves; negative for less. */
public record ReservationChange(long cpuMillis, long memoryBytes, long volumeBytes, long ipv4Addresses) {
    public static final ReservationChange NONE = new ReservationChange(0, 0, 0, 0);

    public static ReservationChange ofInstances(ProcessSpec process, long count) {
        return process.schedule() != null
                ? NONE
                : new ReservationChange(
                        count * process.resources().cpuMillis(),
                        count * process.resources().memoryBytes(),
                        0,
                        0);
    }

    public static ReservationChange ofVolume(long bytes) {
        return new ReservationChange(0, 0, bytes, 0);
    }

    public static ReservationChange ofAddresses(long count) {
        return new ReservationChange(0, 0, 0, count);
    }

    public ReservationChange plus(ReservationChange other) {
        return new ReservationChange(
                cpuMillis + other.cpuMillis,
                memoryBytes + other.memoryBytes,
                volumeBytes + other.volumeBytes,
                ipv4Addresses + other.ipv4Addresses);
    }
}
