package dev.vt.manifest.dotenv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class DotenvTest {
    private static final Path CASES =
            Path.of(System.getProperty("vt.root"), "manifest/src/test/resources/dotenv/cases.jsonl");

    @TestFactory
    Stream<DynamicTest> filesAreReadOrRefusedAsListed() throws IOException {
        return Files.readAllLines(CASES).stream()
                .map(Json::parse)
                .map(row -> DynamicTest.dynamicTest(row.get("name").asText(), () -> check(row)));
    }

    private static void check(JsonNode row) {
        byte[] file = row.has("file")
                ? row.get("file").asText().getBytes(UTF_8)
                : Base64.getDecoder().decode(row.get("file_base64").asText());
        if (row.get("expected").isNull()) {
            assertThatExceptionOfType(DotenvException.class)
                    .isThrownBy(() -> Dotenv.parse(file))
                    .satisfies(e -> assertThat("line " + e.line() + ": " + e.getMessage())
                            .startsWith(row.get("error").asText()));
            return;
        }
        Dotenv dotenv = Dotenv.parse(file);
        assertThat(Json.toTree(dotenv.values())).isEqualTo(row.get("expected"));
        List<String> warnings = dotenv.warnings().stream()
                .map(warning -> "line " + warning.line() + ": " + warning.message())
                .toList();
        if (row.has("warning")) {
            assertThat(warnings)
                    .singleElement()
                    .asString()
                    .startsWith(row.get("warning").asText());
        } else {
            assertThat(warnings).isEmpty();
        }
    }

    @Test
    void referencesCannotGrowAValueWithoutLimit() {
        StringBuilder file = new StringBuilder("A0=x\n");
        for (int i = 1; i < 60; i++) {
            file.append("A%d=${A%d}${A%d}\n".formatted(i, i - 1, i - 1));
        }
        assertThatExceptionOfType(DotenvException.class)
                .isThrownBy(() -> Dotenv.parse(file.toString().getBytes(UTF_8)))
                .withMessage("the value of A17 is larger than 64 KiB");
    }

    @Property
    void anEscapedValueIsReadBackUnchanged(
            @ForAll @Chars({'a', 'n', '0', ' ', '\n', '#', '"', '\'', '\\', '$', '{', '}', '=', 'é'}) String value) {
        String escaped = value.replace("\\", "\\\\").replace("\"", "\\\"").replace("$", "\\$");
        assertThat(Dotenv.parse(("a=1\nB=\"" + escaped + "\"\n").getBytes(UTF_8))
                        .values())
                .isEqualTo(Map.of("a", "1", "B", value));
    }
}
