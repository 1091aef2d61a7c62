package dev.vt.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.manifest.toml.TomlDocument;
import dev.vt.manifest.toml.TomlNode;
import dev.vt.manifest.toml.TomlNode.Array;
import dev.vt.manifest.toml.TomlNode.Flag;
import dev.vt.manifest.toml.TomlNode.Place;
import dev.vt.manifest.toml.TomlNode.Table;
import dev.vt.manifest.toml.TomlNode.Text;
import dev.vt.manifest.toml.TomlNode.Whole;
import dev.vt.manifest.toml.TomlWriter;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Sets keys in the text of a manifest, and keeps its comments and order. It does not validate. Used by one thread. */
public final class ManifestEdit {
    private final String source;
    private Table root;

    /** @throws IllegalArgumentException if the text is not TOML */
    public ManifestEdit(String text) {
        TomlDocument.Parsed parsed = parse(text);
        this.source = parsed.text();
        this.root = parsed.root();
    }

    static TomlDocument.Parsed parse(String text) {
        return switch (TomlDocument.read(text.getBytes(UTF_8))) {
            case TomlDocument.Parsed parsed -> parsed;
            case TomlDocument.Broken(var errors) ->
                throw new IllegalArgumentException("line " + errors.getFirst().line() + ": "
                        + errors.getFirst().message());
        };
    }

    /**
     * @param value a string, integer, decimal number, boolean or list of these
     * @throws IllegalArgumentException if the path leads through a value that is not a table
     */
    public void set(List<String> path, Object value) {
        root = set(root, path, value);
    }

    public String text() {
        return TomlWriter.write(root, source);
    }

    static Table set(Table table, List<String> path, Object value) {
        String key = path.getFirst();
        Map<String, TomlNode> entries = new LinkedHashMap<>(table.entries());
        Place added =
                new Place(table.at().child(key), table.at().line(), table.at().column());
        TomlNode old = entries.getOrDefault(key, new Table(added, Map.of()));
        if (path.size() == 1) {
            entries.put(key, node(old.at(), value));
        } else if (old instanceof Table inner) {
            entries.put(key, set(inner, path.subList(1, path.size()), value));
        } else {
            throw new IllegalArgumentException(old.at().path() + " is " + old.kind() + ", not a table");
        }
        return new Table(table.at(), entries);
    }

    private static TomlNode node(Place at, Object value) {
        return switch (value) {
            case BigDecimal number -> new TomlNode.Fraction(at, number);
            case Number number -> new Whole(at, number.longValue());
            case Boolean flag -> new Flag(at, flag);
            case List<?> items ->
                new Array(at, items.stream().map(item -> node(at, item)).toList());
            default -> new Text(at, value.toString());
        };
    }
}
