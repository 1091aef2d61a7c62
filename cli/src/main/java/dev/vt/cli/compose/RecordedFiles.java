package dev.vt.cli.compose;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.cli.launch.convert.Conversion;
import dev.vt.cli.launch.convert.PrivateFiles;
import dev.vt.kernel.Digests;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;

/** Records the private files that one conversion reads, and replaces missing ones with their masked form. Used by one thread. */
final class RecordedFiles implements PrivateFiles {
    /** With its suffix, it looks like a random string, which the converter treats as a credential. */
    private static final String PLACEHOLDER = "withheld-0-";

    private final Path directory;
    private final ComposeLock.Masked masked;
    private final boolean onlyMasked;
    private final Map<String, Map<String, String>> envFiles = new TreeMap<>();
    private final Map<String, String> secretFiles = new TreeMap<>();
    private final Set<String> replaced = new TreeSet<>();

    /** @param onlyMasked whether to replace the files that exist too */
    RecordedFiles(Path directory, ComposeLock.Masked masked, boolean onlyMasked) {
        this.directory = directory;
        this.masked = masked;
        this.onlyMasked = onlyMasked;
    }

    @Override
    public Optional<Map<String, String>> variables(Path file, Optional<Map<String, String>> found) {
        return choose(file, found, envFiles, masked.envFiles());
    }

    @Override
    public Optional<byte[]> secret(Path file, Optional<byte[]> found) {
        return choose(file, found.map(bytes -> new String(bytes, ISO_8859_1)), secretFiles, masked.secretFiles())
                .map(text -> text.getBytes(ISO_8859_1));
    }

    private <T> Optional<T> choose(Path file, Optional<T> found, Map<String, T> read, Map<String, T> recorded) {
        String name = directory.relativize(file).toString().replace('\\', '/');
        if (found.isPresent() && !onlyMasked) {
            read.put(name, found.get());
            return found;
        }
        if (recorded.containsKey(name)) {
            replaced.add(name);
        }
        return Optional.ofNullable(recorded.get(name));
    }

    Set<String> replaced() {
        return replaced;
    }

    /** Masks the files that were read. Equal values get the same placeholder, which depends only on names. */
    ComposeLock.Masked mask(BiPredicate<String, String> isPublic) {
        Map<String, String> placeholders = new HashMap<>();
        BinaryOperator<String> hide = (name, value) -> placeholders.computeIfAbsent(
                value,
                _ -> PLACEHOLDER + Digests.sha256Hex(name.getBytes(UTF_8)).substring(0, 24));
        Map<String, Map<String, String>> variables = new TreeMap<>();
        envFiles.forEach((file, values) -> {
            Map<String, String> copy = new TreeMap<>(values);
            copy.replaceAll((name, value) -> isPublic.test(name, value) ? value : hide.apply(file + " " + name, value));
            variables.put(file, copy);
        });
        Map<String, String> secrets = new TreeMap<>(secretFiles);
        secrets.replaceAll(hide);
        return new ComposeLock.Masked(variables, secrets, Map.of(), true);
    }

    static boolean hasPlaceholder(String text) {
        return text.contains(PLACEHOLDER);
    }

    /** Returns the digest of each secret that contains a placeholder. */
    static Map<String, String> digests(Conversion conversion) {
        Map<String, String> digests = new TreeMap<>();
        conversion.secretValues().forEach((name, value) -> {
            if (hasPlaceholder(new String(value, ISO_8859_1))) {
                digests.put(name, Digests.sha256Hex(value).substring(0, 16));
            }
        });
        return digests;
    }
}
