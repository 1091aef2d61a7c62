package dev.vt.agent.instance;

import dev.vt.agent.state.StateFiles;
import dev.vt.kernel.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Reads and writes the state files of instances. Only an instance's actor writes its file. */
public final class InstanceStore {
    private final Path directory;

    public InstanceStore(Path directory) {
        this.directory = directory;
        StateFiles.makeDirectory(directory);
    }

    void save(InstanceRecord record) {
        StateFiles.write(file(record.id()), Json.bytes(record));
    }

    void delete(String instanceId) {
        StateFiles.delete(file(instanceId));
    }

    StateFiles.Found<InstanceRecord> load() {
        return StateFiles.readAll(directory, InstanceRecord.class);
    }

    /** Returns, for each instance that has a VM, how long its workload may take to exit after the stop signal. */
    public Map<String, Duration> stopGraces() {
        Map<String, Duration> graces = new HashMap<>();
        for (InstanceRecord record : load().records()) {
            if (record.phase().hasVm()) {
                graces.put(
                        record.id(),
                        Duration.ofSeconds(record.workload().lifecycle().stopGraceS()));
            }
        }
        return graces;
    }

    /**
     * Marks every instance that had a VM and was not stopping to boot again. Call only while no agent is running, after
     * the VMs have been stopped.
     */
    public void markAllForBoot() {
        for (InstanceRecord record : load().records()) {
            if (record.phase().hasVm() && !record.phase().isEnding()) {
                save(record.withPhase(Phase.ALLOCATED));
            }
        }
    }

    private Path file(String instanceId) {
        return directory.resolve(instanceId + ".json");
    }
}
