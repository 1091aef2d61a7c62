package dev.vt.control.framework.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the number of JSON trees that handlers and resources build by hand from growing. A new response is a record. */
class JsonTreeResponsesTest {
    /** Lower this whenever a response becomes a record. Never raise it. */
    private static final long MAX_TREES = 106;

    private static final Pattern SERVES_RESPONSES = Pattern.compile("\\b(Reply|AggregateRow|ObjectNode json)\\b");
    private static final Pattern STARTS_A_TREE =
            Pattern.compile("Json\\s*\\.object\\(\\)|\\brow(\\(\\))?\\s*\\.json\\(\\)");

    @Test
    void theNumberOfResponsesBuiltAsTreesDoesNotGrow() throws IOException {
        Path sources = Path.of(System.getProperty("vt.root"), "control/src/main/java/dev/vt/control");
        Map<Path, Long> counts = new TreeMap<>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                long count = trees(Files.readString(file));
                if (count > 0 && !file.startsWith(sources.resolve("framework"))) {
                    counts.put(sources.relativize(file), count);
                }
            }
        }

        assertThat(counts.values().stream().mapToLong(Long::longValue).sum())
                .as("declare the response as a record and write it with RecordJson; trees by file: %s", counts)
                .isLessThanOrEqualTo(MAX_TREES);
    }

    @Test
    void treesAreCountedOnlyInFilesThatServeResponses() {
        assertThat(trees("Reply get() { return Reply.ok(Json.object().set(\"a\", env.row().json())); }"))
                .isEqualTo(2);
        assertThat(trees("ObjectNode payload() { return Json.object(); }")).isZero();
    }

    private static long trees(String source) {
        return SERVES_RESPONSES.matcher(source).find()
                ? STARTS_A_TREE.matcher(source).results().count()
                : 0;
    }
}
