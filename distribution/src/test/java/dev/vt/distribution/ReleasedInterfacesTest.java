package dev.vt.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.cli.CommandTree;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Checks that the released client commands, flags and manifest keys still exist. The fixtures were taken from the released builds. */
class ReleasedInterfacesTest {
    private static final Path ROOT = Path.of(System.getProperty("vt.root"));
    private static final String GLOBAL_FLAGS = "*";

    static List<String> releases() {
        return List.of("b118f669", "cbc874ef", "6be5845c");
    }

    static Path fixtures(String release) {
        return ROOT.resolve("distribution/src/test/resources/released").resolve(release);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void everyReleasedCommandAndFlagExists(String release) throws IOException {
        List<String> lines = fixture(release, "commands.txt");
        String globalFlags = lines.getFirst().substring(GLOBAL_FLAGS.length() + 1);
        CommandLine root = CommandTree.full();

        List<String> missing = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            CommandLine command = root;
            for (String word : CommandTree.withCurrentNames(
                    List.of(line.replace(GLOBAL_FLAGS, globalFlags).split(" ")))) {
                if (word.startsWith("-")) {
                    if (!command.getCommandSpec().optionsMap().containsKey(word)) {
                        missing.add(word + " of: " + line);
                    }
                } else if (command.getSubcommands().containsKey(word)) {
                    command = command.getSubcommands().get(word);
                } else {
                    missing.add(line);
                    break;
                }
            }
        }

        assertThat(lines).hasSizeGreaterThan(400);
        assertThat(missing).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void everyReleasedManifestKeyExists(String release) throws IOException {
        Set<String> keys = new HashSet<>();
        // JsonSchemaTest checks that this file is what the validator accepts.
        collectKeys("", Json.parse(Files.readAllBytes(ROOT.resolve("api/schemas/manifest.json"))), keys);

        assertThat(keys).containsAll(fixture(release, "manifest-keys.txt"));
    }

    private static void collectKeys(String prefix, JsonNode schema, Set<String> keys) {
        schema.path("properties").properties().forEach(property -> {
            keys.add(prefix + property.getKey());
            collectKeys(prefix + property.getKey() + ".", property.getValue(), keys);
        });
        for (String member : List.of("additionalProperties", "items")) {
            if (schema.path(member).isObject()) {
                collectKeys(prefix + "*.", schema.get(member), keys);
            }
        }
        for (String choice : List.of("oneOf", "anyOf")) {
            schema.path(choice).forEach(alternative -> collectKeys(prefix, alternative, keys));
        }
    }

    private static List<String> fixture(String release, String name) throws IOException {
        return Files.readAllLines(fixtures(release).resolve(name)).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }
}
