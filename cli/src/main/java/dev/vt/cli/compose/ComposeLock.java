package dev.vt.cli.compose;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.vt.cli.core.InputFiles;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.launch.convert.ImageFacts;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The file {@code vt.lock}: what a conversion needs and a checkout lacks. It holds no credential.
 *
 * @param images by reference
 * @param secrets the names that the files have ever produced
 * @param additionalSecrets the names that were set in another way
 * @param notes the differences from Docker that the user has seen
 */
record ComposeLock(
        Map<String, ImageFacts> images,
        Masked masked,
        List<String> secrets,
        List<String> additionalSecrets,
        List<String> notes) {
    static final ComposeLock EMPTY = new Doc(Map.of()).as(ComposeLock.class);

    /**
     * The private files, with placeholders for the values that are not public.
     *
     * @param digests of each secret that is built from placeholders
     * @param equivalent whether the placeholders give the same manifest as the values
     */
    record Masked(
            Map<String, Map<String, String>> envFiles,
            Map<String, String> secretFiles,
            Map<String, String> digests,
            boolean equivalent) {}

    static Path beside(Path manifest) {
        return manifest.resolveSibling(String.valueOf(manifest.getFileName()).replaceFirst("\\.toml$", "") + ".lock");
    }

    static ComposeLock read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return EMPTY;
        }
        byte[] bytes = InputFiles.bytes(file, InputFiles.MAX_BYTES);
        try {
            return new Doc(Json.MAPPER.readValue(bytes, Map.class)).as(ComposeLock.class);
        } catch (IOException e) {
            throw new CliException(CliError.usage(
                    "manifest_invalid",
                    file.getFileName() + " is not valid JSON",
                    "restore it, or after a merge conflict take either version; the next deploy updates it"));
        }
    }

    void write(Path file) throws IOException {
        String json = Json.MAPPER
                .copy()
                .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                .writer(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS, SerializationFeature.INDENT_OUTPUT)
                .writeValueAsString(this);
        Files.writeString(file, json + "\n");
    }
}
