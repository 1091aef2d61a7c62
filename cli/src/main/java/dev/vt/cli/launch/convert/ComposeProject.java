package dev.vt.cli.launch.convert;

import dev.vt.cli.core.InputFiles;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.manifest.dotenv.Dotenv;
import dev.vt.manifest.dotenv.DotenvException;
import dev.vt.manifest.secrets.SecretBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A Compose file with the files beside it, as {@code docker compose up} reads them: the override file, {@code .env}, and those that it names. */
final class ComposeProject {
    private static final int MAX_EXTENDS = 8;

    /** Aliases let a small file describe a document of any size. */
    private static final int MAX_VALUES = 100_000;

    /** Compose reads the first of these that exists, whichever default name the main file has. */
    private static final List<String> OVERRIDES = List.of(
            "compose.override.yml",
            "compose.override.yaml",
            "docker-compose.override.yml",
            "docker-compose.override.yaml");

    private final Path file;
    private final String name;
    private final Conversion out;
    private final PrivateFiles privateFiles;
    private final Map<String, Map<String, String>> envFiles = new HashMap<>();
    private int values;

    /** @param name the file's name in messages */
    ComposeProject(Path file, String name, Conversion out, PrivateFiles privateFiles) {
        this.privateFiles = privateFiles;
        this.file = file;
        this.name = name;
        this.out = out;
    }

    /** Returns the merged document, with its variables replaced. */
    Section read() throws IOException {
        Map<String, @Nullable Object> document = ComposeMerge.merge(Map.of(), parse(file, name));
        out.sources.add(name);
        for (String override : overrideNames()) {
            if (Files.isRegularFile(path(override))) {
                document = ComposeMerge.merge(document, parse(path(override), shown(override)));
                out.sources.add(shown(override));
                break;
            }
        }
        if (document.get("services") instanceof Map<?, ?> services) {
            Map<String, Object> extended = new LinkedHashMap<>();
            for (Object service : services.keySet()) {
                extended.put(String.valueOf(service), service(services, String.valueOf(service), 0));
            }
            document.put("services", extended);
        }
        Map<String, String> variables = new HashMap<>(variables());
        variables.putIfAbsent("PWD", ".");
        if (variables.containsKey("COMPOSE_FILE")) {
            out.lostRestrictions.add("COMPOSE_FILE");
            out.lose("COMPOSE_FILE", "it is not read, so the settings of its other files are missing");
        }
        return new Section("", (Map<?, ?>) Objects.requireNonNull(interpolate(document, variables)));
    }

    /** Returns the variables of {@code .env}. */
    Map<String, String> variables() throws IOException {
        return envFile(".env").orElse(Map.of());
    }

    /** Empty if the file does not exist. */
    Optional<Map<String, String>> envFile(String relative) throws IOException {
        String shown = shown(relative);
        if (!envFiles.containsKey(shown) && Files.isRegularFile(path(relative))) {
            try {
                Map<String, String> outer = path(relative).equals(path(".env")) ? Map.of() : variables();
                Dotenv dotenv = parseEnv(InputFiles.bytes(path(relative), InputFiles.MAX_BYTES), outer);
                dotenv.warnings().forEach(warning -> out.skip(shown + ":" + warning.line(), warning.message()));
                envFiles.put(shown, dotenv.values());
                out.sources.add(shown);
            } catch (DotenvException e) {
                throw new CliException(
                        CliError.usage("invalid_argument", shown + ":" + e.line() + ": " + e.getMessage(), e.fix()));
            }
        }
        return privateFiles.variables(path(relative), Optional.ofNullable(envFiles.get(shown)));
    }

    /** Records the values into which the file inserts a credential, unless the patterns recognize them anyway. */
    private Dotenv parseEnv(byte[] content, Map<String, String> outer) {
        Set<String> derived = new HashSet<>();
        Dotenv dotenv = Dotenv.parseAsCompose(
                content, outer, (value, known, onUnset) -> Interpolation.expand(value, known, onUnset, derived::add));
        dotenv.values().forEach((key, value) -> {
            if (derived.contains(value) && !Credentials.inVariable(key, value) && !Credentials.isSetting(key, value)) {
                out.secrets.markDerived(value);
            }
        });
        return dotenv;
    }

    /** Null if the file does not exist. */
    byte @Nullable [] secretFile(String relative) throws IOException {
        Path path = path(relative);
        byte[] found = Files.isRegularFile(path) ? InputFiles.bytes(path, SecretBundle.MAX_VALUE_BYTES) : null;
        return privateFiles.secret(path, Optional.ofNullable(found)).orElse(null);
    }

    /** Resolves a path of the Compose file. */
    Path path(String relative) {
        try {
            return file.toAbsolutePath().resolveSibling(relative).normalize();
        } catch (InvalidPathException e) {
            throw SourceFile.invalid(name + " contains a path that is not valid");
        }
    }

    /** Returns a path of the Compose file relative to the working directory. */
    String shown(String relative) {
        return Path.of(name)
                .resolveSibling(path(".").relativize(path(relative)))
                .normalize()
                .toString();
    }

    private List<String> overrideNames() {
        String stem = String.valueOf(file.getFileName()).replaceFirst("\\.ya?ml$", "");
        return stem.matches("(docker-)?compose") ? OVERRIDES : List.of();
    }

    private Map<?, ?> parse(Path source, String shown) throws IOException {
        Map<?, ?> document = ComposeYaml.parse(shown, InputFiles.text(source));
        count(document, 0, shown);
        return document;
    }

    private void count(@Nullable Object value, int depth, String shown) {
        if (++values > MAX_VALUES || depth > 64) {
            throw SourceFile.invalid(shown + " is too large or too deeply nested once its aliases are expanded");
        }
        switch (value) {
            case Map<?, ?> map -> map.values().forEach(child -> count(child, depth + 1, shown));
            case List<?> list -> list.forEach(child -> count(child, depth + 1, shown));
            case ComposeYaml.Replacement replacement -> count(replacement.value(), depth + 1, shown);
            case null, default -> {}
        }
    }

    private Map<String, @Nullable Object> service(Map<?, ?> services, String service, int depth) throws IOException {
        if (!(services.get(service) instanceof Map<?, ?> own) || depth > MAX_EXTENDS) {
            throw SourceFile.invalid(
                    name + ": the service " + service + " is empty, does not exist, or extends itself");
        }
        Map<?, ?> link = own.get("extends") instanceof String base
                ? Map.of("service", base)
                : own.get("extends") instanceof Map<?, ?> map ? map : Map.of();
        Map<?, ?> base = Map.of();
        if (link.get("file") instanceof String other) {
            // The paths in a file of another directory are relative to that directory, so it is reported instead.
            if (!path(".").equals(path(other).getParent())) {
                return ComposeMerge.merge(base, own);
            }
            base = service(
                    parse(path(other), shown(other)).get("services") instanceof Map<?, ?> others ? others : Map.of(),
                    String.valueOf(link.get("service")),
                    depth + 1);
        } else if (!link.isEmpty()) {
            base = service(services, String.valueOf(link.get("service")), depth + 1);
        }
        Map<String, @Nullable Object> merged = ComposeMerge.merge(base, own);
        merged.remove("extends");
        if (merged.get("links") instanceof List<?> links) {
            List<String> linked = links.stream()
                    .map(entry -> String.valueOf(entry).replaceFirst(":.*", ""))
                    .toList();
            return ComposeMerge.merge(merged, Map.of("depends_on", linked));
        }
        return merged;
    }

    private static @Nullable Object interpolate(@Nullable Object value, Map<String, String> variables) {
        return switch (value) {
            case String text -> Interpolation.resolve(text, variables);
            case List<?> list ->
                list.stream().map(item -> interpolate(item, variables)).toList();
            case Map<?, ?> map -> {
                Map<Object, @Nullable Object> resolved = new LinkedHashMap<>();
                map.forEach((key, item) -> resolved.put(String.valueOf(key), interpolate(item, variables)));
                yield resolved;
            }
            case null, default -> value;
        };
    }
}
