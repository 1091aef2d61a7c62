package dev.vt.cli.apply;

import dev.vt.cli.image.LayoutImages;
import dev.vt.manifest.ProjectFile;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A database of the project file.
 *
 * @param data need not exist once the database is filled
 */
record DeclaredDatabase(
        String name,
        ProjectFile.Database settings,
        LayoutImages.@Nullable Image image,
        @Nullable Path data) {}
