package dev.vt.control.deploy.rollout;

import dev.vt.control.storage.volume.VolumeAction;
import dev.vt.manifest.ProcessSpec;

/** How much more a deploy reserves once it has finished; negative for less. */
record ReservationChange(long cpuMillis, long memoryBytes, long volumeBytes) {
    static final ReservationChange NONE = new ReservationChange(0, 0, 0);

    ReservationChange plus(ProcessSpec process, int instances) {
        // A scheduled process reserves nothing between its runs.
        long count = process.schedule() == null ? instances : 0;
        return new ReservationChange(
                cpuMillis + count * process.resources().cpuMillis(),
                memoryBytes + count * process.resources().memoryBytes(),
                volumeBytes);
    }

    ReservationChange plus(VolumeAction action) {
        long added = switch (action) {
            case VolumeAction.Create create -> create.sizeBytes();
            case VolumeAction.Grow grow ->
                grow.sizeBytes() - grow.volume().definition().sizeBytes();
            case VolumeAction.Attach _, VolumeAction.Detach _, VolumeAction.SetBackup _ -> 0;
        };
        return new ReservationChange(cpuMillis, memoryBytes, volumeBytes + added);
    }
}
