package dev.vt.agent.instance;

import dev.vt.agent.state.StateFiles;
import dev.vt.kernel.Json;
import java.nio.file.Path;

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

    private Path file(String instanceId) {
        return directory.resolve(instanceId + ".json");
    }
}
