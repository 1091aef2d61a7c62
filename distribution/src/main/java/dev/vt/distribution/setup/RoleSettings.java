package dev.vt.distribution.setup;

import dev.vt.distribution.command.ConfigFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.tomlj.Toml;
import org.tomlj.TomlArray;
import org.tomlj.TomlPosition;

/** The text of a role's configuration file. Changes keep the operator's other keys and comments. Immutable. */
record RoleSettings(String text) {
    /** Returns the file of the role, or a new one with the data directory. */
    static RoleSettings of(Service service) throws IOException, SetupException {
        Path file = service.configFile();
        if (!Files.exists(file)) {
            return new RoleSettings(
                            "# The keys are the flags of 'vt " + service.role() + " run --help', with _ for -.\n")
                    .with("data_dir", service.dataDir().toString());
        }
        List<String> problems = new ArrayList<>();
        if (ConfigFile.read(file, problems).isEmpty()) {
            throw new SetupException(problems.getFirst(), "sudoedit " + file);
        }
        return new RoleSettings(Files.readString(file).replaceFirst("^\\uFEFF", ""));
    }

    Optional<String> string(String key) {
        return Toml.parse(text).get(key) instanceof String value ? Optional.of(value) : Optional.empty();
    }

    boolean isTrue(String key) {
        return Toml.parse(text).get(key) instanceof Boolean value && value;
    }

    boolean has(String key, Object value) {
        Object found = Toml.parse(text).get(key);
        return value.equals(found instanceof TomlArray array ? array.toList() : found);
    }

    Path path(String key, Path otherwise) {
        return string(key).map(Path::of).orElse(otherwise);
    }

    /** @param value a string, a boolean or a list of strings */
    RoleSettings with(String key, Object value) {
        if (has(key, value)) {
            return this;
        }
        String rest = without(key).text;
        return new RoleSettings(rest + (rest.endsWith("\n") ? "" : "\n") + key + " = " + literal(value) + "\n");
    }

    RoleSettings withDefault(String key, Object value) {
        return Toml.parse(text).contains(key) ? this : with(key, value);
    }

    /** Removes the key's line, and the further lines of a value that spans several. */
    RoleSettings without(String key) {
        TomlPosition position = Toml.parse(text).inputPositionOf(key);
        if (position == null) {
            return this;
        }
        List<String> lines = new ArrayList<>(List.of(text.split("(?<=\n)")));
        int index = position.line() - 1;
        StringBuilder removed = new StringBuilder();
        do {
            removed.append(lines.remove(index));
        } while (index < lines.size() && Toml.parse(removed.toString()).hasErrors());
        return new RoleSettings(String.join("", lines));
    }

    private static String literal(Object value) {
        return switch (value) {
            case List<?> list -> list.stream().map(RoleSettings::literal).collect(Collectors.joining(", ", "[", "]"));
            case Boolean flag -> flag.toString();
            default -> "\"" + Toml.tomlEscape(value.toString()) + "\"";
        };
    }
}
