package dev.vt.manifest;

import static dev.vt.manifest.FindingCode.E_VALUE;
import static dev.vt.manifest.FindingCode.W_SECRET_REFERENCE;

import dev.vt.manifest.toml.TomlNode.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates the {@link SecretReferences} of one process, so that no placeholder becomes a password unnoticed. */
final class SubstitutionRules {
    static final String KEY = "substitute_secrets";

    /** Leaves out the shell's own forms, such as <code>${SECRET:-default}</code>. */
    private static final Pattern MISTYPED =
            Pattern.compile("\\$\\{secret:(?![-+?=])|(?i:\\{ ?secrets?(?::|\\.)[A-Z_][\\w.-]{0,127} ?})");

    private final Fields root;
    private final String name;
    private final Fields process;
    private final Findings findings;

    SubstitutionRules(Fields root, String name, Findings findings) {
        this.root = root;
        this.name = name;
        this.process = root.sub("processes").sub(name);
        this.findings = findings;
    }

    void check() {
        List<Text> texts = substituted();
        List<Text> referring = texts.stream()
                .filter(text -> SecretReferences.occurIn(text.value()))
                .toList();
        if (!process.has(KEY)) {
            referring.forEach(text -> findings.add(
                    W_SECRET_REFERENCE,
                    text.at(),
                    "process " + name + " receives ${secret:NAME} as written; to insert the secret, set " + KEY
                            + " = true"));
        }
        if (!process.isTrue(KEY)) {
            return;
        }
        if (referring.isEmpty()) {
            findings.add(
                    W_SECRET_REFERENCE,
                    process.any(KEY).orElseThrow().at(),
                    "no command, variable or file of the process contains ${secret:NAME}");
        }
        referring.forEach(this::requireDelivered);
        texts.stream()
                .filter(text -> MISTYPED.matcher(SecretReferences.replace(text.value(), _ -> ""))
                        .find())
                .forEach(text ->
                        findings.add(E_VALUE, text.at(), "a reference to a secret must have the form ${secret:NAME}"));
        Fields health = process.sub("health");
        Stream.concat(health.text("path").stream(), health.textTable("headers").values().stream())
                .filter(text -> SecretReferences.occurIn(text.value()))
                .forEach(text ->
                        findings.add(E_VALUE, text.at(), "an http check cannot use a secret; use type = \"command\""));
    }

    private void requireDelivered(Text text) {
        Fields secrets = process.sub("secrets");
        List<String> delivered = secrets.texts("only").stream()
                .map(entry -> entry.value().replaceFirst("=.*", ""))
                .toList();
        for (String secret : SecretReferences.names(Stream.of(text.value()))) {
            if (secrets.has("only") && !delivered.contains(secret)) {
                findings.add(
                        E_VALUE,
                        text.at(),
                        "process " + name + " does not receive " + secret + "; add it to secrets.only",
                        secret,
                        delivered);
            }
        }
    }

    private List<Text> substituted() {
        List<Text> texts = new ArrayList<>(root.sub("env").texts("prestart"));
        Stream.of("command", "args", "prestart").forEach(key -> texts.addAll(process.texts(key)));
        texts.addAll(process.sub("health").texts("command"));
        process.elements("files").forEach(file -> file.text("content").ifPresent(texts::add));
        var variables = root.sub("env").textTable("vars");
        variables.putAll(process.textTable("vars"));
        texts.addAll(variables.values());
        Fields deploy = root.sub("deploy");
        if (name.equals(deploy.text("release_process")
                .map(Text::value)
                .orElse(ReleaseCommand.defaultProcess(root.tables("processes").keySet())))) {
            texts.addAll(deploy.texts("release_command"));
        }
        return texts;
    }
}
