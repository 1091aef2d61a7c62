package dev.vt.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the image of a process needs from the user's machine.
 *
 * @param mountPaths where the process has volumes
 * @param filePaths the paths of its {@code files}
 */
public record LocalSources(
        String process,
        @Nullable BuildSpec build,
        List<ProjectCopy> copies,
        List<String> mountPaths,
        List<String> filePaths) {
    public LocalSources {
        copies = List.copyOf(copies);
        mountPaths = List.copyOf(mountPaths);
        filePaths = List.copyOf(filePaths);
    }

    /** Leaves out the processes that need nothing. */
    public static List<LocalSources> of(Manifest manifest) {
        JsonNode processes = manifest.normalized().path("processes");
        return manifest.processNames().stream()
                .map(name -> of(name, processes.path(name)))
                .filter(sources -> sources.build != null || !sources.copies.isEmpty())
                .toList();
    }

    private static LocalSources of(String name, JsonNode process) {
        return new LocalSources(
                name,
                process.has("build") ? Json.convert(process.get("build"), BuildSpec.class) : null,
                EffectiveManifest.list(process.path("copy"), ProjectCopy.class).stream()
                        .filter(copy -> copy.source() != null)
                        .sorted(Comparator.comparing(ProjectCopy::path))
                        .toList(),
                process.path("mounts").findValuesAsText("path"),
                process.path("files").findValuesAsText("path"));
    }

    /** Returns the manifest with the finished image in place of these sources. */
    public Manifest replaceIn(Manifest manifest, String image) {
        ObjectNode document = manifest.normalized();
        ObjectNode table = document.withObjectProperty("processes").withObjectProperty(process);
        table.put("image", image).remove("build");
        table.path("copy").forEach(copy -> ((ObjectNode) copy).remove("source"));
        return Manifest.of(document);
    }
}
