package dev.vt.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.manifest.schema.ComposeSchema;
import dev.vt.manifest.toml.TomlNode;
import dev.vt.manifest.toml.TomlNode.Array;
import dev.vt.manifest.toml.TomlNode.Flag;
import dev.vt.manifest.toml.TomlNode.Place;
import dev.vt.manifest.toml.TomlNode.Table;
import dev.vt.manifest.toml.TomlNode.Text;
import dev.vt.manifest.toml.TomlNode.Whole;
import dev.vt.manifest.toml.TomlWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A {@code vt.toml} with {@code [compose]}. Its other tables are merged over the conversion of the Compose file. Immutable. */
public final class ManifestOverlay {
    private static final String COMPOSE = "compose";
    private static final String PROCESSES = "processes";

    /** The keys that identify an element of an array of tables, with their defaults. */
    private static final Map<String, Map<String, String>> IDENTITY = Map.of(
            "volumes", Map.of("name", ""),
            "mounts", Map.of("path", ""),
            "files", Map.of("path", ""),
            "copy", Map.of("path", ""),
            "ports", Map.of("internal", "", "protocol", "tcp"),
            "routes", Map.of("hostname", "", "path_prefix", "/", "listen_port", "443"));

    private final Fields root;

    /**
     * @param findings errors and warnings; those of converted settings have the position of {@code [compose]}
     * @param ignored the processes that have settings but no service
     */
    public record Merged(String text, List<Finding> findings, List<String> ignored) {}

    private ManifestOverlay(Table root) {
        this.root = new Fields(root);
    }

    /** Empty for any other manifest, and for one with a syntax error. */
    public static Optional<ManifestOverlay> read(byte[] utf8) {
        return new String(utf8, UTF_8).contains(COMPOSE)
                ? Manifests.tree(utf8)
                        .filter(root -> root.entries().containsKey(COMPOSE))
                        .map(ManifestOverlay::new)
                : Optional.empty();
    }

    /** Returns the errors in {@code [compose]}. The other methods require that there are none. */
    public List<Finding> errors() {
        Findings findings = new Findings();
        new ShapeCheck(findings).check(root.any(COMPOSE).orElseThrow(), ComposeSchema.TABLE);
        return findings.errors();
    }

    public ComposeSettings settings() {
        return ComposeSettings.of(root.sub(COMPOSE));
    }

    public Optional<String> imageRef() {
        return root.sub("image").text("ref").map(Text::value);
    }

    /** Returns the secrets that its {@code secrets.only} lists name. */
    public Set<String> assignedSecrets() {
        return root.tables(PROCESSES).values().stream()
                .flatMap(process -> new Fields(process).sub("secrets").texts("only").stream())
                .map(entry -> entry.value().replaceFirst(".*=", ""))
                .collect(Collectors.toSet());
    }

    /**
     * Every converted process gets a list of its secrets, so that one that leaves the files also leaves the process.
     *
     * @param secrets the names of all secrets of the conversion
     * @param additional further secrets for the processes that run the image of the app
     */
    public Merged apply(String converted, Collection<String> secrets, Collection<String> additional) {
        Table base = (Table)
                relocate(ManifestEdit.parse(converted).root(), root.sub(COMPOSE).at());
        Map<String, Table> services = new Fields(base).tables(PROCESSES);
        for (var service : services.entrySet()) {
            base = ManifestEdit.set(
                    base,
                    List.of(PROCESSES, service.getKey(), "secrets", "only"),
                    secretsOf(new Fields(service.getValue()), secrets, additional));
        }
        List<String> ignored = root.tables(PROCESSES).entrySet().stream()
                .filter(process -> !services.containsKey(process.getKey())
                        && Stream.of("image", "build", "command", "args")
                                .noneMatch(process.getValue().entries()::containsKey))
                .map(Map.Entry::getKey)
                .toList();
        Map<String, TomlNode> own = new LinkedHashMap<>(root.table().entries());
        own.remove(COMPOSE);
        own.computeIfPresent(PROCESSES, (_, all) -> all instanceof Table table ? without(table, ignored) : all);
        Table merged = (Table) merge("", without(base, List.of("app", "schema_version")), new Table(root.at(), own));
        Findings findings = Manifests.validate(DurationKeys.toSeconds(merged));
        return new Merged(
                TomlWriter.write(findings.errors().isEmpty() ? SchemaOrder.apply(merged) : merged, ""),
                Stream.concat(findings.errors().stream(), findings.warnings().stream())
                        .toList(),
                ignored);
    }

    private static List<String> secretsOf(Fields process, Collection<String> all, Collection<String> additional) {
        Fields secrets = process.sub("secrets");
        List<String> names = new ArrayList<>(
                secrets.has("only")
                        ? secrets.texts("only").stream().map(Text::value).toList()
                        : all);
        if (!process.has("image") && !process.has("build")) {
            for (String name : additional) {
                if (!process.sub("vars").has(name)
                        && names.stream().noneMatch(each -> name(each).equals(name))) {
                    names.add(name);
                }
            }
        }
        return names.stream().sorted().toList();
    }

    private static String name(String selection) {
        return selection.replaceFirst("=.*", "");
    }

    private static Table without(Table table, List<String> keys) {
        Map<String, TomlNode> entries = new LinkedHashMap<>(table.entries());
        keys.forEach(entries::remove);
        return new Table(table.at(), entries);
    }

    private static TomlNode merge(String key, TomlNode old, TomlNode override) {
        // A health check of another type would inherit keys that it cannot have.
        if (old instanceof Table below
                && override instanceof Table above
                && !(key.equals("health") && above.entries().containsKey("type"))) {
            Map<String, TomlNode> entries = new LinkedHashMap<>(below.entries());
            above.entries().forEach((name, value) -> entries.merge(name, value, (a, b) -> merge(name, a, b)));
            return new Table(above.at(), entries);
        }
        if (old instanceof Array below
                && override instanceof Array above
                && !above.items().isEmpty()
                && (IDENTITY.containsKey(key) || key.equals("only"))) {
            List<TomlNode> items = new ArrayList<>(below.items());
            List<Object> known = items.stream().map(item -> identity(key, item)).toList();
            for (TomlNode item : above.items()) {
                int index = known.indexOf(identity(key, item));
                if (index < 0) {
                    items.add(item);
                } else {
                    items.set(index, merge("", items.get(index), item));
                }
            }
            return new Array(above.at(), items);
        }
        return override;
    }

    private static Object identity(String array, TomlNode item) {
        if (!(item instanceof Table table)) {
            return item instanceof Text text ? name(text.value()) : item;
        }
        Fields fields = new Fields(table);
        Map<String, String> values = new HashMap<>(IDENTITY.getOrDefault(array, Map.of()));
        values.replaceAll((key, absent) -> fields.text(key)
                .map(Text::value)
                .or(() -> fields.whole(key).map(number -> Long.toString(number.value())))
                .orElse(absent));
        return List.of(values, fields.text("kind").map(Text::value).equals(Optional.of("udp")));
    }

    private static TomlNode relocate(TomlNode node, Place to) {
        Place at = new Place(node.at().path(), to.line(), to.column());
        return switch (node) {
            case Table table -> {
                Map<String, TomlNode> entries = new LinkedHashMap<>(table.entries());
                entries.replaceAll((_, value) -> relocate(value, to));
                yield new Table(at, entries);
            }
            case Array array ->
                new Array(
                        at,
                        array.items().stream().map(item -> relocate(item, to)).toList());
            case Text text -> new Text(at, text.value());
            case Whole whole -> new Whole(at, whole.value());
            case TomlNode.Fraction fraction -> new TomlNode.Fraction(at, fraction.value());
            case Flag flag -> new Flag(at, flag.value());
            case TomlNode.Other other -> new TomlNode.Other(at, other.text());
        };
    }
}
