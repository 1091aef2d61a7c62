package dev.vt.manifest;

import dev.vt.manifest.schema.JsonSchemaDocument;
import dev.vt.manifest.schema.ManifestSchema;
import dev.vt.manifest.toml.TomlDocument;
import dev.vt.manifest.toml.TomlNode.Table;
import dev.vt.manifest.toml.TomlWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads, formats and describes {@code vt.toml}. These are pure functions shared by the CLI and the server, so both
 * report the same findings for the same bytes.
 */
public final class Manifests {
    /** Half of what the event of a release holds, because normalization adds the defaults. */
    public static final int MAX_BYTES = 128 << 10;

    private Manifests() {}

    /** Parses and validates a manifest in linear time. Never throws. */
    public static ManifestResult read(byte[] utf8) {
        return switch (parse(utf8)) {
            case Source.Bad bad -> new ManifestResult.Invalid(bad.errors(), List.of());
            case Source.Good good -> {
                Table root = DurationKeys.toSeconds(good.document().root());
                Findings findings = validate(root);
                List<Finding> errors = findings.errors();
                yield errors.isEmpty()
                        ? new ManifestResult.Valid(Manifest.of(Normalizer.normalize(root)), findings.warnings())
                        : new ManifestResult.Invalid(errors, findings.warnings());
            }
        };
    }

    /** The result of {@link #format}. */
    public sealed interface FormatResult {
        record Formatted(String text) implements FormatResult {}

        record Invalid(List<Finding> errors) implements FormatResult {
            public Invalid {
                errors = List.copyOf(errors);
            }
        }
    }

    /** Rewrites a valid manifest in schema order, preserving its comments and its hash. Idempotent. */
    public static FormatResult format(byte[] utf8) {
        return switch (parse(utf8)) {
            case Source.Bad bad -> new FormatResult.Invalid(bad.errors());
            case Source.Good good -> {
                List<Finding> errors =
                        validate(DurationKeys.toSeconds(good.document().root())).errors();
                yield errors.isEmpty()
                        ? new FormatResult.Formatted(TomlWriter.write(
                                SchemaOrder.apply(good.document().root()),
                                good.document().text()))
                        : new FormatResult.Invalid(errors);
            }
        };
    }

    /**
     * Returns the JSON Schema (2020-12) of a manifest, ending with a newline. It omits rules that involve several keys.
     */
    public static String jsonSchema() {
        return JsonSchemaDocument.text();
    }

    private sealed interface Source {
        record Good(TomlDocument.Parsed document) implements Source {}

        record Bad(List<Finding> errors) implements Source {}
    }

    private static Source parse(byte[] utf8) {
        if (utf8.length > MAX_BYTES) {
            return new Source.Bad(List.of(new Finding(
                    FindingCode.E_SIZE,
                    "",
                    1,
                    1,
                    "is " + utf8.length + " bytes long; at most " + MAX_BYTES + " are allowed",
                    null)));
        }
        return switch (TomlDocument.read(utf8)) {
            case TomlDocument.Parsed parsed -> new Source.Good(parsed);
            case TomlDocument.Broken broken -> new Source.Bad(findings(broken));
        };
    }

    static List<Finding> findings(TomlDocument.Broken broken) {
        return broken.errors().stream()
                .map(e -> new Finding(FindingCode.E_SYNTAX, "", e.line(), e.column(), e.message(), null))
                .sorted(Finding.IN_ORDER)
                .toList();
    }

    static Findings validate(Table root) {
        Findings findings = new Findings();
        new ShapeCheck(findings).check(root, ManifestSchema.ROOT);
        RuleCheck.check(root, findings);
        Map<String, Table> environments = new Fields(root).tables(Overrides.ENVIRONMENTS);
        environments.values().forEach(section -> Overrides.checkTargets(root, section, findings));
        environments.forEach((name, section) -> {
            findings.inEnvironment(name);
            Table merged = Overrides.merge(root, section);
            new ShapeCheck(findings).check(merged, ManifestSchema.ROOT);
            RuleCheck.check(merged, findings);
        });
        return findings;
    }

    /** Returns the unvalidated document, which is what the JSON Schema describes. */
    static Optional<Table> tree(byte[] utf8) {
        return TomlDocument.read(utf8) instanceof TomlDocument.Parsed parsed
                ? Optional.of(parsed.root())
                : Optional.empty();
    }
}
