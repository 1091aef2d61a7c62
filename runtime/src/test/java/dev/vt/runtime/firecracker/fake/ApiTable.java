package dev.vt.runtime.firecracker.fake;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Validates requests against {@code api.table}, which lists the calls, their phases and their fields. */
public final class ApiTable {
    private static final String BODY = "An error occurred when deserializing the json body of a request: ";

    private final List<Call> calls;

    /** The phase in which a call is allowed, and Firecracker's error in any other phase. */
    public enum Phase {
        FRESH,
        CONFIGURED,
        RUNNING,
        PAUSED
    }

    private record Field(String name, boolean required, String type) {}

    private record Call(String method, String path, String when, List<Field> fields) {
        boolean matches(String otherMethod, String otherPath) {
            return method.equals(otherMethod) && otherPath.matches(path.replaceAll("\\{\\w+}", "[A-Za-z0-9_]+"));
        }
    }

    private ApiTable(List<Call> calls) {
        this.calls = calls;
    }

    public static ApiTable load() throws IOException {
        List<Call> calls = new ArrayList<>();
        try (InputStream in = ApiTable.class.getResourceAsStream("/dev/vt/runtime/firecracker/api.table")) {
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
                String text = line.replaceFirst("#.*", "");
                String[] words = text.strip().split("\\s+", 3);
                if (text.isBlank()) {
                    continue;
                }
                if (text.startsWith("  ")) {
                    String type = text.strip().substring(words[0].length()).strip();
                    calls.getLast().fields().add(new Field(words[0].replace("!", ""), words[0].endsWith("!"), type));
                } else {
                    calls.add(new Call(words[0], words[1], words[2], new ArrayList<>()));
                }
            }
        }
        return new ApiTable(calls);
    }

    /** Returns the error with which Firecracker would reject this request; empty if it is well-formed. */
    public Optional<String> refusal(String method, String path, JsonNode body, Phase phase) {
        for (Call call : calls) {
            if (call.matches(method, path)) {
                return timing(call.when(), phase)
                        .or(() -> object(call, "", body))
                        .or(() -> identity(call, path, body));
            }
        }
        return Optional.of("Invalid request method and/or path: " + method + " " + path + ".");
    }

    private static Optional<String> timing(String when, Phase phase) {
        boolean started = phase == Phase.RUNNING || phase == Phase.PAUSED;
        return switch (when) {
            case "always" -> Optional.empty();
            case "started" ->
                started
                        ? Optional.empty()
                        : Optional.of("The requested operation is not supported before starting the microVM.");
            case "paused" ->
                phase == Phase.PAUSED
                        ? Optional.empty()
                        : Optional.of("Create snapshot error: save/restore unavailable while running");
            case "unstarted", "fresh" -> {
                if (started) {
                    yield Optional.of("The requested operation is not supported after starting the microVM.");
                }
                yield when.equals("fresh") && phase != Phase.FRESH
                        ? Optional.of("Load snapshot error: Loading a microVM snapshot not allowed after configuring "
                                + "boot-specific resources.")
                        : Optional.empty();
            }
            default -> throw new IllegalStateException("api.table knows no " + when);
        };
    }

    /** @param prefix of the fields' names: empty, or {@code mem_backend.} */
    private static Optional<String> object(Call call, String prefix, JsonNode body) {
        Set<String> known = new HashSet<>();
        for (Field field : call.fields()) {
            String name = field.name();
            if (!name.startsWith(prefix) || name.indexOf('.', prefix.length()) >= 0) {
                continue;
            }
            String key = name.substring(prefix.length());
            known.add(key);
            if (!body.has(key)) {
                if (field.required()) {
                    return Optional.of(BODY + "missing field `" + key + "`.");
                }
            } else if (!fits(field.type(), body.get(key))) {
                return Optional.of(BODY + "invalid value for `" + key + "`: " + body.get(key) + ".");
            } else {
                List<JsonNode> inner = new ArrayList<>();
                if (field.type().equals("object")) {
                    inner.add(body.get(key));
                } else if (field.type().equals("list")) {
                    body.get(key).forEach(inner::add);
                }
                for (JsonNode node : inner) {
                    Optional<String> wrong = object(call, name + ".", node);
                    if (wrong.isPresent()) {
                        return wrong;
                    }
                }
            }
        }
        for (var entry : body.properties()) {
            if (!known.contains(entry.getKey())) {
                return Optional.of(BODY + "unknown field `" + entry.getKey() + "`.");
            }
        }
        return Optional.empty();
    }

    private static boolean fits(String type, JsonNode value) {
        return switch (type.split(" ")[0]) {
            case "text" -> value.isTextual() && !value.asText().isEmpty();
            case "bool" -> value.isBoolean();
            case "object" -> value.isObject();
            case "list" -> value.isArray();
            case "int" -> {
                String[] bounds = type.substring(4).split("\\.\\.");
                yield value.isIntegralNumber()
                        && value.asLong() >= Long.parseLong(bounds[0])
                        && value.asLong() <= Long.parseLong(bounds[1]);
            }
            default -> value.isTextual() && List.of(type.split("\\|")).contains(value.asText());
        };
    }

    /** The id in the path must be the one in the body. */
    private static Optional<String> identity(Call call, String path, JsonNode body) {
        int brace = call.path().indexOf('{');
        if (brace < 0) {
            return Optional.empty();
        }
        String field = call.path().substring(brace + 1, call.path().length() - 1);
        return body.path(field).asText().equals(path.substring(brace))
                ? Optional.empty()
                : Optional.of(
                        "The id from the path [" + path.substring(brace) + "] does not match the id from the body ["
                                + body.path(field).asText() + "]!");
    }
}
