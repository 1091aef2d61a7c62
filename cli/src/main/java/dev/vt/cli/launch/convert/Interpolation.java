package dev.vt.cli.launch.convert;

import dev.vt.manifest.SecretReferences;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the variables in one value of a Compose file, by the rules of Compose. The variables are those of {@code .env}; the user's environment is
 * never read, because it holds unrelated secrets.
 */
final class Interpolation {
    private static final Pattern REFERENCE =
            Pattern.compile("\\$(?:\\$|([A-Za-z_]\\w*)|\\{([A-Za-z_]\\w*)(}|:?[-+?]))");
    private static final int MAX_DEPTH = 16;

    private final Map<String, String> variables;
    private final Hiding hiding;
    private @Nullable String missing;
    private boolean credential;

    /** Supplies the text for a variable that is a credential or, with a null value, unset. */
    @FunctionalInterface
    interface Hiding {
        String apply(String name, @Nullable String value);
    }

    private Interpolation(Map<String, String> variables, Hiding hiding) {
        this.hiding = hiding;
        this.variables = variables;
    }

    /** Returns a String, or a {@link Withheld}. */
    static Object resolve(String value, Map<String, String> variables) {
        Interpolation one = new Interpolation(variables, (_, known) -> Objects.requireNonNullElse(known, ""));
        String text = one.expand(value, 0);
        if (one.missing != null) {
            return new Withheld.Unresolved(one.missing, value);
        }
        return one.credential ? new Withheld.Credential(text, value) : text;
    }

    static String resolve(Withheld value, Map<String, String> variables, Hiding hiding) {
        return new Interpolation(variables, hiding).expand(value.source(), 0);
    }

    /** Expands a value of an env file, in which an unset variable is empty. */
    static String expand(String value, Map<String, String> variables, Runnable onUnset, Consumer<String> onCredential) {
        Interpolation one = new Interpolation(variables, (_, known) -> Objects.requireNonNullElse(known, ""));
        String text = one.expand(value, 0);
        if (one.missing != null) {
            onUnset.run();
        }
        if (one.credential) {
            onCredential.accept(text);
        }
        return text;
    }

    private String expand(String value, int depth) {
        StringBuilder out = new StringBuilder();
        Matcher reference = REFERENCE.matcher(value);
        int from = 0;
        while (reference.find(from)) {
            out.append(value, from, reference.start());
            from = reference.end();
            String name = reference.group(1) == null ? reference.group(2) : reference.group(1);
            String operator = Objects.requireNonNullElse(reference.group(3), "}");
            if (name == null) {
                out.append('$');
            } else if (operator.equals("}")) {
                out.append(required(name, variables.get(name)));
            } else {
                int end = closingBrace(value, from);
                if (end < 0 || depth == MAX_DEPTH) {
                    return required(name, null);
                }
                out.append(conditional(name, operator, value.substring(from, end), depth));
                from = end + 1;
            }
        }
        return out.append(value, from, value.length()).toString();
    }

    private String conditional(String name, String operator, String word, int depth) {
        String value = variables.get(name);
        // With a colon, an empty variable counts as unset.
        String set = "".equals(value) && operator.startsWith(":") ? null : value;
        return switch (operator.charAt(operator.length() - 1)) {
            case '-' -> required(name, set == null ? expand(word, depth + 1) : set);
            case '+' -> set == null ? "" : expand(word, depth + 1);
            default -> required(name, set);
        };
    }

    private String required(String name, @Nullable String value) {
        if (value == null) {
            missing = Objects.requireNonNullElse(missing, name);
            return hiding.apply(name, null);
        }
        // A default may contain variables that are already hidden.
        return SecretReferences.replace(value, SecretReferences::to, part -> {
            boolean hidden = !(name.equals("PWD") && part.equals(".")) && Credentials.inVariable(name, part);
            credential |= hidden;
            return hidden ? hiding.apply(name, part) : part;
        });
    }

    private static int closingBrace(String value, int from) {
        int open = 1;
        for (int i = from; i < value.length(); i++) {
            open += value.charAt(i) == '{' ? 1 : value.charAt(i) == '}' ? -1 : 0;
            if (open == 0) {
                return i;
            }
        }
        return -1;
    }
}
