package dev.vt.cli.launch.convert;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts the variables, env files and secrets of Compose services. Only the variables that are certainly not secret reach the manifest. */
final class ComposeEnvironment {
    private static final Pattern LOCAL_ADDRESS =
            Pattern.compile("[^=]*=https?://localhost([:/].*)?|\\w*_HOSTS=(.*[, ])?localhost([, ].*)?");

    private final ComposeProject project;
    private final Section secrets;
    private final Conversion out;
    private final List<String> values = new ArrayList<>();

    /** @param secrets the top-level table */
    ComposeEnvironment(ComposeProject project, Section secrets, Conversion out) {
        this.project = project;
        this.secrets = secrets;
        this.out = out;
        secrets.useAll();
    }

    /** Returns the variables of a service whose values are known, including its secrets. */
    Map<String, String> known(Section service) throws IOException {
        Map<String, String> known = envFiles(service, _ -> {});
        Section table = service.table("environment");
        for (String name : table.keys()) {
            switch (table.peek(name) == null ? project.variables().get(name) : table.peek(name)) {
                case null -> known.remove(name);
                case Withheld.Unresolved _ -> known.remove(name);
                case Withheld.Credential(String value, String _) -> known.put(name, value);
                case Object value -> known.put(name, value.toString());
            }
        }
        return known;
    }

    void convert(Section service, ProcessDraft process, ComposeDatabase.Changes changes) throws IOException {
        Map<String, String> delivered = new LinkedHashMap<>();
        changes.urls().forEach(name -> delivered.put(name, PostgresService.URL_SECRET));
        process.secrets = delivered;
        Section table = service.table("environment");
        table.useAll();
        Map<String, String> fromFiles = envFiles(service, path -> {
            out.lostRestrictions.add(service.path("env_file"));
            out.lose(
                    service.path("env_file"),
                    project.shown(path) + " does not exist, so its variables are missing; create it");
        });
        changes.urls().forEach(fromFiles::remove);
        fromFiles.replaceAll(changes.values()::getOrDefault);
        table.keys().forEach(fromFiles::remove);
        fromFiles.forEach((name, value) -> {
            if (Credentials.isSetting(name, value)) {
                variable(service.path("env_file"), process, name, value);
            } else {
                secret(service.path("env_file"), process, name, value);
            }
        });
        Stream.concat(fromFiles.keySet().stream(), table.keys().stream())
                .filter(name -> name.matches("(?i).*TRUST.*PROX.*"))
                .forEach(
                        name -> out.skip(name, "proxies do not connect from Docker's address ranges; check the value"));
        known(service).forEach((name, value) -> {
            if (LOCAL_ADDRESS.matcher(name + "=" + value).matches()) {
                out.skip(name, "it names localhost; if it is meant for visitors, set it to the address of the route");
            }
        });
        List<String> optional = new ArrayList<>();
        for (String name : table.keys()) {
            if (changes.urls().contains(name)) {
                continue;
            }
            Object value = table.peek(name);
            if (changes.values().get(name) instanceof String changed) {
                variable(
                        table.path(name),
                        process,
                        name,
                        value instanceof Withheld ? new Withheld.Credential(changed) : changed);
            } else if (value != null) {
                variable(table.path(name), process, name, value);
            } else if (project.variables().containsKey(name)) {
                variable(
                        table.path(name), process, name, Interpolation.resolve("${" + name + "}", project.variables()));
            } else if (Credentials.mayGuardAccess(name)) {
                out.lose(
                        table.path(name),
                        "it may guard access, and is unset, because .env lacks it and the shell is not read");
            } else {
                optional.add(name);
            }
        }
        if (!optional.isEmpty()) {
            out.skip(
                    service.path("environment"),
                    "these are unset, because .env lacks them and the shell is not read: "
                            + String.join(", ", optional));
        }
        for (Object entry : service.items("secrets")) {
            secretFile(service.path("secrets"), process, entry);
        }
    }

    /** Returns the values of all variables and secrets. */
    String text() {
        return String.join("\n", values);
    }

    private Map<String, String> envFiles(Section service, Consumer<String> missing) throws IOException {
        Map<String, String> variables = new LinkedHashMap<>();
        for (Object entry : service.items("env_file")) {
            Map<?, ?> file = entry instanceof Map<?, ?> map ? map : Map.of("path", entry);
            String path = String.valueOf(file.get("path"));
            if (file.get("format") != null) {
                out.lose(service.path("env_file") + ":format", "quotes and $ in the values are interpreted");
            }
            Optional<Map<String, String>> found = project.envFile(path);
            found.ifPresent(variables::putAll);
            if (found.isEmpty() && !"false".equals(String.valueOf(file.get("required")))) {
                missing.accept(path);
            }
        }
        return variables;
    }

    private void variable(String path, ProcessDraft process, String name, Object value) {
        if (value instanceof Withheld.Unresolved && Credentials.mayGuardAccess(name)) {
            // Unlike a secret that is merely delivered, one that is referred to must exist.
            process.vars.set(name, new Substitutions(out, process, Map.of()).reference(path, name, null));
            return;
        }
        if (value instanceof Withheld.Unresolved unresolved) {
            out.secrets
                    .deliver(process, name, null)
                    .ifPresentOrElse(
                            key -> out.skip(
                                    path,
                                    unresolved.reason() + ", so the process lacks it until you set the secret " + key),
                            () -> out.skip(path, "the name is not valid"));
            return;
        }
        String text = value instanceof Withheld.Credential credential ? credential.value() : String.valueOf(value);
        if (value instanceof Withheld || Conversion.isCredential(name, text) || out.secrets.hasDerived(text)) {
            secret(path, process, name, text);
        } else {
            values.add(text);
            out.variable(process.vars, path, name, text);
        }
    }

    private void secret(String path, ProcessDraft process, String name, String value) {
        values.add(value);
        deliver(path, process, name, value.getBytes(StandardCharsets.UTF_8));
    }

    private void deliver(String path, ProcessDraft process, String name, byte @Nullable [] value) {
        if (out.secrets.deliver(process, name, value).isEmpty()) {
            out.lose(path, name + " is not a valid name for a secret, so the process lacks it");
        }
    }

    private void secretFile(String path, ProcessDraft process, Object entry) throws IOException {
        Map<?, ?> use = entry instanceof Map<?, ?> map ? map : Map.of("source", entry);
        String source = String.valueOf(use.get("source"));
        String name = Objects.toString(use.get("target"), source).replaceFirst("^/run/secrets/", "");
        Map<?, ?> declared = secrets.peek(source) instanceof Map<?, ?> map ? map : Map.of();
        byte[] value = null;
        Object file = declared.get("file") instanceof Withheld.Credential named ? named.value() : declared.get("file");
        if (file instanceof String relative && project.secretFile(relative) instanceof byte[] content) {
            value = content;
        } else if (declared.get("environment") instanceof String variable
                && project.variables().get(variable) instanceof String text) {
            value = text.getBytes(StandardCharsets.UTF_8);
        } else {
            out.lostRestrictions.add(path);
            out.lose(
                    path,
                    "the value of " + source + " was not found, so /run/secrets/" + name
                            + " is missing until you set it");
        }
        process.secretFiles = true;
        deliver(path, process, name, value);
    }
}
