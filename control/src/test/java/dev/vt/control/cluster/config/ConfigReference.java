package dev.vt.control.cluster.config;

import dev.vt.control.cluster.config.section.Key;
import dev.vt.control.reference.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the keys of the cluster configuration, with the Javadoc of their sections as their descriptions. */
public final class ConfigReference {
    private static final String SECTIONS = "control/src/main/java/dev/vt/control/cluster/config/section";
    private static final String INTRODUCTION = """
            These keys apply to the whole cluster. The settings of one machine are the [flags of its roles](roles.md), which
            [files in `/etc/vt`](../operations/production.md#configuration-files) can hold.

            ```sh
            vt config show
            vt config set acme.email=ops@example.com 'registry.private_hosts=["10.20.0.0/16"]'
            vt config show --set
            vt config unset acme.email
            vt config versions
            ```

            A change needs no restart unless the table notes one. Revision 0 is the defaults: `vt config rollback 0 --if-revision 1`
            undoes the first change.

            A key keeps the value that you set, even if it equals the default. All other keys follow the defaults of the release:
            [an upgrade](../operations/upgrades.md#configuration-defaults) can change them. `vt config show --set` prints the keys
            that are set, and `vt config unset` returns a key to its default. With `vt config set --file`, a key becomes set if the
            file changes its value, and an omitted key is unset. A rollback restores the keys that were set in that revision.
            """;

    private ConfigReference() {}

    public static String markdown() throws IOException {
        Page page = new Page("Cluster configuration", "ClusterConfig", INTRODUCTION);
        List<ConfigKey> active = ConfigSchema.keys().stream()
                .filter(key -> key.noEffect().isEmpty())
                .toList();
        String section = "";
        for (ConfigKey key : active) {
            String javadoc = javadoc(key.component().getDeclaringRecord());
            if (!key.section().equals(section)) {
                section = key.section();
                page.section(
                        section,
                        javadoc.replaceFirst("@param.*", "").strip(),
                        "Key",
                        "Default",
                        "Values",
                        "Description");
            }
            Matcher description = Pattern.compile("@param " + key.component().getName() + " (.+?)(?= @param|$)")
                    .matcher(javadoc);
            if (!description.find()) {
                throw new IllegalStateException(key.path() + " needs a @param line in its section");
            }
            page.row(
                    Page.code(key.path()),
                    Page.code(key.defaultValue()),
                    values(key),
                    description.group(1) + (key.rules().restart() ? "; needs a restart of the servers" : ""));
        }
        page.section(
                "Keys that have no effect",
                "These keys are accepted and stored. `vt config set` and `vt config validate` warn if one differs from its default.",
                "Key",
                "Reason");
        ConfigSchema.keys().forEach(key -> key.noEffect().ifPresent(reason -> page.row(Page.code(key.path()), reason)));
        return page.markdown();
    }

    /** Returns the comment of a section as one line of Markdown. */
    private static String javadoc(Class<?> record) throws IOException {
        String source = Files.readString(Page.ROOT.resolve(SECTIONS).resolve(record.getSimpleName() + ".java"));
        int declaration = source.indexOf("record " + record.getSimpleName() + "(");
        return source.substring(source.lastIndexOf("/**", declaration) + 3, source.lastIndexOf("*/", declaration))
                .replaceAll("(\n +\\*? *)+", " ")
                .replaceAll("\\{@(?:code|link) ([^}]*)}", "`$1`")
                .replace("<p>", "")
                .strip();
    }

    private static String values(ConfigKey key) {
        Key rules = key.rules();
        if (rules.oneOf().length > 0) {
            return Stream.of(rules.oneOf()).map(Page::code).collect(Collectors.joining(", "));
        }
        return switch (key.defaultValue().getNodeType()) {
            case NUMBER -> rules.min() + (rules.max() == Long.MAX_VALUE ? " or more" : " to " + rules.max());
            case BOOLEAN -> "boolean";
            case ARRAY -> "list";
            default -> "string";
        };
    }
}
