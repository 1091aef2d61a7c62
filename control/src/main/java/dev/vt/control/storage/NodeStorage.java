package dev.vt.control.storage;

import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.storage.disk.NodeDisks;
import dev.vt.control.storage.volume.VolumePlans;
import dev.vt.control.storage.volumebackup.VolumeJobs;
import dev.vt.control.transport.machineapi.Sources;

/** Supplies the volumes and volume jobs of a node plan, read in one transaction. */
record NodeStorage(StateReader state, VolumeJobs jobs) implements Sources.Storage {
    @Override
    public Planned of(String nodeId) {
        return state.read(handle -> new Planned(
                VolumePlans.of(handle, nodeId, VolumeJobs.retainedSnapshots(handle, nodeId)),
                jobs.of(handle, nodeId),
                NodeDisks.planned(handle, nodeId)));
    }
}
