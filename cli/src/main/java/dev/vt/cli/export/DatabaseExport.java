package dev.vt.cli.export;

import static java.util.Objects.requireNonNullElse;

import dev.vt.cli.apply.DatabaseItem;
import dev.vt.cli.apply.ProjectReader;
import dev.vt.cli.core.Session;
import dev.vt.cli.image.ImageDownloads;
import dev.vt.cli.postgres.DatabaseTransfer;
import dev.vt.manifest.ProjectFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Writes the dumps of a project's databases, and returns their tables of the project file. */
record DatabaseExport(
        Session session, Path root, ProjectExport.Parts parts, ImageDownloads images, Consumer<String> warnings) {
    Map<String, ProjectFile.Database> write(List<DatabaseItem> databases) throws IOException, InterruptedException {
        Map<String, ProjectFile.Database> declared = new TreeMap<>();
        for (DatabaseItem database : databases) {
            if (List.of("failed", "deleting").contains(database.status())) {
                warnings.accept("database " + database.name() + " is " + database.status() + ", and is not exported");
                continue;
            }
            String data = parts.volumes() ? dump(database) : null;
            declared.put(
                    database.name(),
                    new ProjectFile.Database(
                            database.image(),
                            localImage(database).orElse(null),
                            null,
                            database.memoryBytes(),
                            database.diskBytes(),
                            database.hasStandby(),
                            database.allowCreateDatabase() ? Boolean.TRUE : null,
                            data,
                            database.settings()));
        }
        return declared;
    }

    private String dump(DatabaseItem database) throws IOException, InterruptedException {
        String file = "databases/" + database.name() + ".dump";
        Files.createDirectories(root.resolve("databases"));
        session.note("dumping database " + database.name());
        new DatabaseTransfer(session, database.id(), requireNonNullElse(parts.reason(), "vt export"))
                .dump(root.resolve(file), List.of());
        return file;
    }

    /** An image of another registry keeps its tag, which minor upgrades follow. */
    private Optional<String> localImage(DatabaseItem database) throws IOException, InterruptedException {
        if (!parts.images() || !images.isBuiltIn(database.image())) {
            return Optional.empty();
        }
        if (database.instanceId().isEmpty()) {
            warnings.accept("database " + database.name() + " is not running, so its image was not copied");
            return Optional.empty();
        }
        return images.download(
                new ProjectReader(session).imageOf(database.instanceId()).pinned());
    }
}
