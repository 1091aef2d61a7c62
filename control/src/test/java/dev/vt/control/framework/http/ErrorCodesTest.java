package dev.vt.control.framework.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.kernel.ErrorCode;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that every error code is produced by a test, or is listed here with a reason. It scans class files: a code is
 * used if the program refers to it, and tested if a test does. {@code testing.Contract} checks that responses contain
 * no other codes.
 */
class ErrorCodesTest {
    /** Codes that nothing produces yet, because their feature does not exist. */
    private static final Map<ErrorCode, String> NOT_YET = reasons(
            "a server that is being seeded", "installing",
            "migration of VMs", "migrate_cpu_mismatch",
            "exec answers before its agent has dialled", "exec_connect_timeout");

    /** Codes for conditions that no test of this module triggers. */
    private static final Map<ErrorCode, String> NOT_BROUGHT_ABOUT = reasons(
            "a key provider that becomes unavailable at run time; the key file is read at start-up",
                    "master_key_unavailable",
            "an unresponsive registry; covered by the tests of the registry client", "registry_unavailable");

    private static Map<ErrorCode, String> reasons(String... reasonsAndCodes) {
        Map<ErrorCode, String> out = new HashMap<>();
        for (int i = 0; i < reasonsAndCodes.length; i += 2) {
            for (String code : reasonsAndCodes[i + 1].split(" ")) {
                out.put(ErrorCode.of(code).orElseThrow(), reasonsAndCodes[i]);
            }
        }
        return out;
    }

    @Test
    void everyCodeIsProducedByATestOrSaysWhyNot() throws IOException {
        Set<ErrorCode> used = named(Path.of("target/classes"), false);
        Set<ErrorCode> tested = named(Path.of("target/test-classes"), true);
        for (ErrorCode code : ErrorCode.values()) {
            if (NOT_YET.containsKey(code)) {
                assertThat(used)
                        .as(code.code() + " is produced now: take it off the list")
                        .doesNotContain(code);
            } else {
                assertThat(used).as(code.code() + " is never produced").contains(code);
                if (NOT_BROUGHT_ABOUT.containsKey(code)) {
                    assertThat(tested)
                            .as(code.code() + " is tested now: take it off the list")
                            .doesNotContain(code);
                } else {
                    assertThat(tested)
                            .as(code.code() + " is not produced by any test")
                            .contains(code);
                }
            }
        }
    }

    /** @param words also match codes in string literals, as in assertions on responses */
    private static Set<ErrorCode> named(Path classes, boolean words) throws IOException {
        Set<ErrorCode> out = new TreeSet<>();
        try (Stream<Path> files = Files.walk(classes)) {
            for (Path file : (Iterable<Path>) files.filter(f -> f.toString().endsWith(".class"))::iterator) {
                if (file.getFileName().toString().startsWith("ErrorCodesTest")) {
                    continue;
                }
                for (PoolEntry entry : ClassFile.of().parse(file).constantPool()) {
                    if (entry instanceof FieldRefEntry field
                            && field.owner().asInternalName().equals("dev/vt/kernel/ErrorCode")) {
                        out.add(ErrorCode.valueOf(field.name().stringValue()));
                    } else if (words && entry instanceof StringEntry text) {
                        // The table of a parameterized test has several codes in one string.
                        for (String word : text.stringValue().split("[^a-z0-9_]+")) {
                            ErrorCode.of(word).ifPresent(out::add);
                        }
                    }
                }
            }
        }
        return out;
    }
}
