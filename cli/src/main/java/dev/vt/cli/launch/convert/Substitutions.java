package dev.vt.cli.launch.convert;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.cli.core.Words;
import dev.vt.manifest.SecretReferences;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Moves the credentials in the commands and files of one process into secrets, and leaves references to them. */
final class Substitutions {
    private static final int MAX_NAME = 64;

    private final Conversion out;
    private final ProcessDraft process;
    private final Map<String, String> variables;

    /** @param variables those of {@code .env} */
    Substitutions(Conversion out, ProcessDraft process, Map<String, String> variables) {
        this.out = out;
        this.process = process;
        this.variables = variables;
    }

    /**
     * Reads a list of words, or one string with shell quoting. A command that cannot be read fails the conversion, because the image's own may lack its restrictions.
     */
    List<String> command(Section section, String key) {
        String path = section.path(key);
        section.use(key);
        return withoutCredentials(
                path,
                switch (section.peek(key)) {
                    case null -> List.of();
                    case List<?> words ->
                        words.stream().map(word -> text(path, word)).toList();
                    case Withheld.Credential line -> split(path, line);
                    case Object line -> split(path, text(path, line));
                });
    }

    /** Returns a value with references in place of the variables that are credentials or unset. */
    String text(String path, @Nullable Object value) {
        if (value == null || value instanceof Map || value instanceof List) {
            throw SourceFile.invalid(path + " must be a string or a list of strings");
        }
        return value instanceof Withheld withheld
                ? Interpolation.resolve(withheld, variables, (name, known) -> reference(path, name, known))
                : value.toString();
    }

    /** Hides each word that holds a credential. Where it ends within a script is not known, so all of the script is hidden. */
    List<String> withoutCredentials(String path, List<String> words) {
        List<String> result = new ArrayList<>();
        for (String word : words) {
            result.add(word);
            if (Credentials.inCommand(result) || out.secrets.hasDerived(word)) {
                int value = word.matches("(?s)--[\\w.-]+=.+") ? word.indexOf('=') + 1 : 0;
                result.set(result.size() - 1, word.substring(0, value) + hideWord(path, word.substring(value)));
            }
        }
        return result;
    }

    /** Stores text as a secret that is named after the process and the label, and returns the reference. */
    String hide(String path, String label, String text) {
        for (Map.Entry<String, String> known : process.substituted.entrySet()) {
            if (known.getValue().equals(text)) {
                return SecretReferences.to(known.getKey());
            }
        }
        return reference(
                path, (process.name + "_" + label).toUpperCase(Locale.ROOT).replaceAll("\\W+", "_"), text);
    }

    /** @param value null if the user must set it */
    String reference(String path, String wanted, @Nullable String value) {
        byte[] bytes = value == null ? null : value.getBytes(UTF_8);
        String stem = wanted.substring(0, Math.min(wanted.length(), MAX_NAME));
        String name = stem;
        for (int n = 2; out.secrets.conflicts(process, name, bytes); n++) {
            name = stem + "_" + n;
        }
        String key = out.secrets
                .deliver(process, name, bytes)
                .orElseThrow(() -> SourceFile.invalid(path + ": " + wanted + " is not a valid name for a secret"));
        if (value == null) {
            out.skip(
                    path,
                    "a variable is not set in .env, so deploys are refused until you set the secret " + key
                            + " or remove " + SecretReferences.to(name) + " from vt.toml");
        } else {
            process.substituted.put(name, value);
        }
        process.settings.set("substitute_secrets", true);
        return SecretReferences.to(name);
    }

    private String hideWord(String path, String word) {
        return SecretReferences.replace(
                word, SecretReferences::to, part -> part.isEmpty() ? "" : hide(path, "argument", part));
    }

    /** Compose splits the line after it has inserted the values, so their spaces and quotes count. */
    private List<String> split(String path, Withheld.Credential line) {
        List<String> actual = split(path, line.value());
        List<String> referring = split(path, text(path, line));
        List<String> resolved = referring.stream()
                .map(word -> SecretReferences.replace(word, name -> process.substituted.getOrDefault(name, "")))
                .toList();
        return resolved.equals(actual)
                ? referring
                : actual.stream()
                        .map(word ->
                                resolved.contains(word) ? referring.get(resolved.indexOf(word)) : hideWord(path, word))
                        .toList();
    }

    private static List<String> split(String path, String line) {
        try {
            return Words.splitLiterally(line);
        } catch (IllegalArgumentException unclosedQuote) {
            throw SourceFile.invalid(
                    path + ", or a variable in it, has a quote that is not closed; write the command as a list");
        }
    }
}
