package dev.vt.control.reference;

import dev.vt.manifest.schema.ManifestSchema;
import dev.vt.manifest.schema.ProjectSchema;
import dev.vt.manifest.schema.Shape;
import dev.vt.manifest.schema.Shape.KnownKey;
import dev.vt.manifest.schema.Shape.ListShape;
import dev.vt.manifest.schema.Shape.MapShape;
import dev.vt.manifest.schema.Shape.TableShape;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the keys of {@code vt.toml}, with one section per table. */
final class ManifestReference {
    private static final String OVERRIDES = "environments";
    private static final String INTRODUCTION = """
            The manifest describes an app. [`vt launch`](../guides/launch.md) writes one, and `vt manifest validate` checks it without
            a server. Unknown keys are errors. Editors can use the JSON Schema at `/v1/schemas/manifest`.

            Sizes are strings such as `"512Mi"`. A key that ends in `_seconds` takes a number or a duration such as `"2m"`
            ([formats](../guides/command-line.md#sizes-and-durations)). A required key of an optional table is required only if that
            table is present. [samples/hello/vt.toml](../../samples/hello/vt.toml) is a complete example.
            """;

    private ManifestReference() {}

    static String markdown() {
        Page page = new Page("vt.toml", "ManifestSchema", INTRODUCTION);
        table(page, "Top level", "", "", ManifestSchema.ROOT);
        page.section("Overrides", "A table `[environments.NAME]` overrides these keys for one environment.", "Key");
        leaves("", ManifestSchema.ROOT.key(OVERRIDES).orElseThrow().shape())
                .forEach(key -> page.row(Page.code(OVERRIDES + key)));
        return page.markdown();
    }

    static String projectFile() {
        Page page = new Page("vt-project.toml", "ProjectSchema", """
                The project file declares the databases, apps and environments of a project for [`vt apply`](../guides/apply-and-export.md).
                Unknown keys are errors. Paths are relative to the file.
                """);
        table(page, "Top level", "", "", ProjectSchema.ROOT);
        return page.markdown();
    }

    private static void table(Page page, String title, String description, String prefix, TableShape table) {
        page.section(title, description, "Key", "Type", "Default", "Description");
        supported(table)
                .forEach(key -> page.row(Page.code(key.name()), type(key.shape()), defaultValue(key), key.meaning()));
        for (KnownKey key : supported(table)) {
            String path = prefix + key.name();
            if (key.shape() instanceof TableShape inner) {
                table(page, Page.code("[" + path + "]"), key.meaning(), path + ".", inner);
            } else if (key.shape() instanceof ListShape list && list.element() instanceof TableShape inner) {
                table(page, Page.code("[[" + path + "]]"), key.meaning(), path + ".", inner);
            } else if (key.shape() instanceof MapShape map
                    && map.value() instanceof TableShape inner
                    && !path.equals(OVERRIDES)) {
                table(page, Page.code("[" + path + ".NAME]"), key.meaning(), path + ".NAME.", inner);
            }
        }
    }

    private static List<KnownKey> supported(TableShape table) {
        return table.keys().stream().filter(key -> key.unsupported() == null).toList();
    }

    private static Stream<String> leaves(String path, Shape shape) {
        return switch (shape) {
            case TableShape table
            when !path.matches(".*\\.(deploy|health|placement|resources|scaling)") ->
                supported(table).stream().flatMap(key -> leaves(path + "." + key.name(), key.shape()));
            case MapShape map when map.value() instanceof TableShape -> leaves(path + ".NAME", map.value());
            default -> Stream.of(path);
        };
    }

    private static String type(Shape shape) {
        return switch (shape) {
            case TableShape _ -> "table";
            case MapShape map -> "table of up to " + map.max() + " entries";
            case ListShape list -> "list of up to " + list.max() + ": " + type(list.element());
            case Shape.TextShape text -> text.form() == null ? "string" : text.expectation();
            case Shape.ChoiceShape choice ->
                choice.values().stream().map(Page::code).collect(Collectors.joining(", "));
            case Shape.IntegerShape integer -> integer.min() + " to " + integer.max();
            case Shape.MillisShape number -> number.min() + " to " + number.max();
            case Shape.FlagShape _ -> "boolean";
            case Shape.SizeShape size -> "size, at least " + size(size.minBytes());
            case Shape.PortShape _ -> "port name or number";
        };
    }

    private static String defaultValue(KnownKey key) {
        if (key.absentCode() != null) {
            return "required";
        }
        return switch (key.defaultValue()) {
            case Number bytes when key.shape() instanceof Shape.SizeShape -> Page.code(size(bytes.longValue()));
            case Number millis
            when key.shape() instanceof Shape.MillisShape ->
                Page.code(BigDecimal.valueOf(millis.longValue(), 3)
                        .stripTrailingZeros()
                        .toPlainString());
            case Number number -> Page.code(number);
            case String text -> Page.code(text);
            case Boolean flag -> Page.code(flag);
            case null, default -> "";
        };
    }

    private static String size(long bytes) {
        return bytes % (1L << 30) == 0 ? (bytes >> 30) + "Gi" : (bytes >> 20) + "Mi";
    }
}
