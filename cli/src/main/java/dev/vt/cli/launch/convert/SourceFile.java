package dev.vt.cli.launch.convert;

import dev.vt.cli.core.InputFiles;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.manifest.toml.TomlDocument;
import dev.vt.manifest.toml.TomlNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds, parses and converts the configuration file of another platform. */
public final class SourceFile {
    public static final String IGNORE_HINT = "correct the file, or ignore it: vt launch --starter web";
    private static final List<String> NAMES =
            List.of("fly.toml", "compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml");

    private SourceFile() {}

    /** @param composeOnly whether to pass over a fly.toml */
    public static Optional<Path> find(Path directory, boolean composeOnly) {
        return NAMES.stream()
                .map(directory::resolve)
                .filter(file -> Files.isRegularFile(file) && (!composeOnly || !isFly(file)))
                .findFirst();
    }

    public static boolean isFly(Path file) {
        return file.toString().endsWith(".toml");
    }

    /**
     * The choices that apply to a Compose file.
     *
     * @param directory the directory of the manifest
     * @param service the only service to convert, with those that share its image; null for all
     * @param port the HTTP port, or null to recognize it
     * @param databaseHost the managed database that replaces the PostgreSQL service; null to convert that like any other
     * @param publish the private ports that get a route, as {@code SERVICE:PORT[=HOSTNAME][/PATH]}
     * @param storage the {@link Conversion#storage} of earlier conversions
     */
    public record Options(
            Path directory,
            @Nullable String service,
            @Nullable Integer port,
            @Nullable String databaseHost,
            ImageFacts.Source images,
            List<String> publish,
            Map<String, String> storage) {
        public Options {
            publish = List.copyOf(publish);
            storage = Map.copyOf(storage);
        }

        public Options(
                Path directory,
                @Nullable String service,
                @Nullable Integer port,
                @Nullable String databaseHost,
                ImageFacts.Source images) {
            this(directory, service, port, databaseHost, images, List.of(), Map.of());
        }

        public Options with(List<String> published, Map<String, String> stored) {
            return new Options(directory, service, port, databaseHost, images, published, stored);
        }
    }

    /** @param name the file's name in messages and suggested commands */
    public static Conversion convert(Path file, String name, Options options) throws IOException {
        if (!isFly(file)) {
            return convertCompose(file, name, options, PrivateFiles.AS_FOUND);
        }
        Conversion conversion = FlyConverter.convert(new Section("", (Map<?, ?>) toml(name, InputFiles.text(file))));
        conversion.sources.add(name);
        return conversion;
    }

    public static Conversion convertCompose(Path file, String name, Options options, PrivateFiles files)
            throws IOException {
        return ComposeConverter.convert(file, name, options, files);
    }

    private static Object toml(String name, String text) {
        return switch (TomlDocument.read(text.getBytes(StandardCharsets.UTF_8))) {
            case TomlDocument.Parsed parsed -> plain(parsed.root());
            case TomlDocument.Broken(var errors) ->
                throw invalid(name + ":" + errors.getFirst().line() + ": "
                        + errors.getFirst().message());
        };
    }

    private static Object plain(TomlNode node) {
        return switch (node) {
            case TomlNode.Table table -> {
                Map<String, Object> map = new LinkedHashMap<>();
                table.entries().forEach((key, value) -> map.put(key, plain(value)));
                yield map;
            }
            case TomlNode.Array array ->
                array.items().stream().map(SourceFile::plain).toList();
            case TomlNode.Text text -> text.value();
            case TomlNode.Whole whole -> whole.value();
            case TomlNode.Fraction fraction -> fraction.value();
            case TomlNode.Flag flag -> flag.value();
            case TomlNode.Other other -> other;
        };
    }

    static CliException invalid(String message) {
        return new CliException(CliError.usage("invalid_argument", message, IGNORE_HINT));
    }
}
