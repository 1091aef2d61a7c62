package dev.vt.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The compiled classes of the CLI, for tests that check what its code reads and calls. */
final class Bytecode {
    private static final Map<String, ClassModel> CLASSES = load();

    private Bytecode() {}

    static Collection<ClassModel> classes() {
        return CLASSES.values();
    }

    /** Empty for a class outside the CLI. */
    static Optional<ClassModel> find(String internalName) {
        return Optional.ofNullable(CLASSES.get(internalName));
    }

    static String internalName(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    static Stream<CodeElement> instructions(MethodModel method) {
        return method.code().stream().flatMap(code -> code.elementStream());
    }

    private static Map<String, ClassModel> load() {
        Map<String, ClassModel> classes = new HashMap<>();
        try (Stream<Path> files = Files.walk(Path.of(System.getProperty("vt.root"), "cli/target/classes"))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".class")).toList()) {
                ClassModel model = ClassFile.of().parse(file);
                classes.put(model.thisClass().asInternalName(), model);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return classes;
    }
}
