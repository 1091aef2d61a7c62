package dev.vt.manifest;

import dev.vt.manifest.schema.ManifestSchema;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The text {@code ${secret:NAME}}, which the guest's init replaces in a process that sets {@code substitute_secrets}. */
public final class SecretReferences {
    private static final Pattern REFERENCE =
            Pattern.compile("\\$\\{secret:(" + ManifestSchema.VARIABLE.pattern() + ")}");

    private SecretReferences() {}

    public static String to(String name) {
        return "${secret:" + name + "}";
    }

    /** Returns the names that the texts refer to, sorted and without duplicates. */
    public static List<String> names(Stream<String> texts) {
        return texts.flatMap(text -> REFERENCE.matcher(text).results())
                .map(found -> found.group(1))
                .distinct()
                .sorted()
                .toList();
    }

    public static boolean occurIn(String text) {
        return REFERENCE.matcher(text).find();
    }

    /** Replaces each reference with the value for its name. */
    public static String replace(String text, UnaryOperator<String> value) {
        return replace(text, value, UnaryOperator.identity());
    }

    /** @param literal converts the text before, between and after the references, which may be empty */
    public static String replace(String text, UnaryOperator<String> value, UnaryOperator<String> literal) {
        StringBuilder out = new StringBuilder();
        Matcher reference = REFERENCE.matcher(text);
        int from = 0;
        while (reference.find()) {
            out.append(literal.apply(text.substring(from, reference.start()))).append(value.apply(reference.group(1)));
            from = reference.end();
        }
        return out.append(literal.apply(text.substring(from))).toString();
    }
}
