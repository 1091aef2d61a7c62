package dev.vt.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the dependencies between packages that ARCHITECTURE.md describes. It reads the sources, because the compiler leaves no trace of
 * a constant that a class takes from another package.
 */
class PackageStructureTest {
    /** The domains of the server, lowest first. */
    private static final List<String> DOMAINS = List.of(
            "framework",
            "crypto",
            "iam",
            "cluster",
            "fleet",
            "transport",
            "apps",
            "compute",
            "storage",
            "network",
            "deploy",
            "postgres",
            "previews",
            "sites",
            "billing",
            "alerts",
            "server");

    private static final Pattern COMMENT = Pattern.compile("/\\*.*?\\*/", Pattern.DOTALL);
    private static final Pattern TYPE = Pattern.compile("\\b(dev\\.vt(?:\\.[a-z][a-z0-9]*)+)\\.[A-Z]");

    @ParameterizedTest
    @ValueSource(strings = {"control", "agent", "cli"})
    void packagesHaveNoCycles(String module) throws IOException {
        Map<String, Set<String>> uses = dependencies(module);

        assertThat(uses).hasSizeGreaterThan(10);
        assertThat(inCycles(uses)).as("packages that depend on themselves").isEmpty();
    }

    @Test
    void anIndirectCycleIsFound() {
        assertThat(inCycles(Map.of("a", Set.of("b"), "b", Set.of("c"), "c", Set.of("a", "d"), "e", Set.of("a"))))
                .containsExactly("a", "b", "c");
    }

    @Test
    void aDomainUsesOnlyLowerDomains() throws IOException {
        List<String> upward = new ArrayList<>();
        dependencies("control")
                .forEach((user, used) -> used.stream()
                        .filter(name -> name.startsWith("dev.vt.control.") && level(name) > level(user))
                        .forEach(name -> upward.add(user + " uses " + name)));

        assertThat(upward).isEmpty();
    }

    private static int level(String packageName) {
        String domain = packageName.split("\\.")[3];
        assertThat(domain).as("the domain of " + packageName).isIn(DOMAINS);
        return DOMAINS.indexOf(domain);
    }

    private static Set<String> inCycles(Map<String, Set<String>> uses) {
        Set<String> cyclic = new TreeSet<>();
        uses.forEach((start, direct) -> {
            Set<String> reached = new TreeSet<>();
            Deque<String> open = new ArrayDeque<>(direct);
            while (!open.isEmpty()) {
                String next = open.pop();
                if (reached.add(next)) {
                    open.addAll(uses.getOrDefault(next, Set.of()));
                }
            }
            if (reached.contains(start)) {
                cyclic.add(start);
            }
        });
        return cyclic;
    }

    /** Maps each package of a module to the other packages that it uses. */
    private static Map<String, Set<String>> dependencies(String module) throws IOException {
        Path sources = Path.of(System.getProperty("vt.root"), module, "src/main/java");
        Map<String, Set<String>> uses = new TreeMap<>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String user = sources.relativize(file.getParent()).toString().replace('/', '.');
                Set<String> used = uses.computeIfAbsent(user, name -> new TreeSet<>());
                Matcher type =
                        TYPE.matcher(COMMENT.matcher(Files.readString(file)).replaceAll(""));
                while (type.find()) {
                    used.add(type.group(1));
                }
                used.remove(user);
            }
        }
        return uses;
    }
}
