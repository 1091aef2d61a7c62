package dev.vt.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that log messages are constants, so that they can be searched and counted. Variable parts must be arguments.
 */
class LogCallsTest {
    private static final Pattern CALL = Pattern.compile("\\blog\\s*\\.(?:trace|debug|info|warn|error)\\(\\s*");
    private static final String LITERAL = "\"(?:[^\"\\\\]|\\\\.)*+\"";
    private static final Pattern CONSTANT = Pattern.compile(LITERAL + "(?:\\s*\\+\\s*" + LITERAL + ")*+\\s*[,)]");

    private static List<String> wrong(String name, String source) {
        List<String> out = new ArrayList<>();
        Matcher call = CALL.matcher(source);
        while (call.find()) {
            if (!CONSTANT.matcher(source).region(call.end(), source.length()).lookingAt()) {
                out.add(name + ":" + (source.substring(0, call.start()).lines().count()));
            }
        }
        return out;
    }

    @Test
    void everyMessageIsConstant() throws IOException {
        Path root = Path.of(System.getProperty("vt.root"));
        List<String> wrong = new ArrayList<>();
        int files = 0;
        try (Stream<Path> modules = Files.list(root)) {
            for (Path sources : modules.map(module -> module.resolve("src/main/java"))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> all = Files.walk(sources)) {
                    for (Path file : all.filter(path -> path.toString().endsWith(".java"))
                            .toList()) {
                        files++;
                        wrong.addAll(wrong(root.relativize(file).toString(), Files.readString(file)));
                    }
                }
            }
        }
        assertThat(files).isGreaterThan(500);
        assertThat(wrong).isEmpty();
    }

    @Test
    void aMessageThatIsPutTogetherIsFound() {
        assertThat(wrong("A", "log.info(\"made a={}\", a);")).isEmpty();
        assertThat(wrong("A", "log.warn(\"made \"\n + \"late\");")).isEmpty();
        assertThat(wrong("A", "log.info(\"made \" + a);")).hasSize(1);
        assertThat(wrong("A", "log.info(text, a);")).hasSize(1);
    }
}
