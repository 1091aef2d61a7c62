package dev.vt.cli.export;

import dev.vt.manifest.SecretReferences;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes maps, lists, strings, numbers and booleans as a Compose file. It quotes every string, because some Compose tools
 * read YAML 1.1, in which {@code no} and {@code 22:22} are not strings, and it escapes {@code $} from interpolation.
 */
final class ComposeYaml {
    private static final Pattern PLAIN_KEY =
            Pattern.compile("(?i)(?!(?:y|n|yes|no|on|off|true|false|null)$)[a-z_][a-z0-9_.-]*");

    /**
     * Text whose {@link SecretReferences} Compose takes from variables, without which it refuses to start.
     */
    record Required(String text) {
        static String variable(String secret) {
            return secret.replaceAll("[.-]", "_");
        }
    }

    private ComposeYaml() {}

    static String of(Map<String, ?> document) {
        StringBuilder out = new StringBuilder();
        block(document, "", out);
        return out.toString();
    }

    private static void block(Map<?, ?> map, String indent, StringBuilder out) {
        map.forEach((key, value) -> {
            out.append(indent).append(key(key)).append(':');
            if (value instanceof Map<?, ?> inner && !inner.isEmpty()) {
                block(inner, indent + "  ", out.append('\n'));
            } else if (value instanceof List<?> list && !list.isEmpty() && list.getFirst() instanceof Map) {
                list.forEach(
                        item -> out.append('\n').append(indent).append("  - ").append(inline(item)));
                out.append('\n');
            } else {
                out.append(' ').append(inline(value)).append('\n');
            }
        });
    }

    private static String inline(Object value) {
        return switch (value) {
            case String text -> quoted(text.replace("$", "$$"));
            case Required(String text) ->
                quoted(SecretReferences.replace(
                        text,
                        secret -> "${" + Required.variable(secret) + ":?is a secret that was not exported}",
                        literal -> literal.replace("$", "$$")));
            case List<?> list -> list.stream().map(ComposeYaml::inline).collect(Collectors.joining(", ", "[", "]"));
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(entry -> key(entry.getKey()) + ": " + inline(entry.getValue()))
                        .collect(Collectors.joining(", ", "{", "}"));
            default -> value.toString();
        };
    }

    private static String key(Object key) {
        return PLAIN_KEY.matcher(key.toString()).matches() ? key.toString() : quoted(key.toString());
    }

    private static String quoted(String text) {
        StringBuilder out = new StringBuilder("\"");
        text.codePoints().forEach(point -> {
            if (point == '"' || point == '\\') {
                out.append('\\').appendCodePoint(point);
            } else if (point == '\n') {
                out.append("\\n");
            } else if (point >= ' ' && point <= '~' || Character.isLetter(point)) {
                out.appendCodePoint(point);
            } else {
                out.append("\\U%08x".formatted(point));
            }
        });
        return out.append('"').toString();
    }
}
