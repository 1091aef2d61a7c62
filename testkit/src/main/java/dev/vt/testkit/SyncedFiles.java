package dev.vt.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

/** Observes calls of {@code FileChannel.force} with the flight recorder. */
public final class SyncedFiles {
    @FunctionalInterface
    public interface Action {
        void run() throws IOException;
    }

    private SyncedFiles() {}

    /** Returns the names of the files and directories that were synced in this tree, in order. */
    public static List<String> during(Path tree, Action action) throws IOException {
        Path dump = Files.createTempFile("vt-synced", ".jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold().withoutStackTrace();
            recording.start();
            action.run();
            recording.stop();
            recording.dump(dump);
            return RecordingFile.readAllEvents(dump).stream()
                    .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                    .map(event -> event.getString("path"))
                    .filter(Objects::nonNull)
                    .map(path -> Path.of(path).normalize())
                    .filter(path -> path.startsWith(tree))
                    .map(path -> path.getFileName().toString())
                    .toList();
        } finally {
            Files.delete(dump);
        }
    }
}
