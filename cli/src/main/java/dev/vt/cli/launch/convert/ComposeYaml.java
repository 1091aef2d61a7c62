package dev.vt.cli.launch.convert;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.constructor.StandardConstructor;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Parses the YAML of Compose, with its tags {@code !reset} and {@code !override}. */
final class ComposeYaml extends StandardConstructor {
    private static final int MAX_ALIASES = 500;

    /** A value that replaces the one of an earlier file instead of being merged with it; null removes it. */
    record Replacement(@Nullable Object value) {}

    private ComposeYaml(LoadSettings settings) {
        super(settings);
    }

    static Map<?, ?> parse(String name, String text) {
        LoadSettings settings = LoadSettings.builder()
                .setSchema(new CoreSchema())
                .setMaxAliasesForCollections(MAX_ALIASES)
                .build();
        try {
            if (new Load(settings, new ComposeYaml(settings)).loadFromString(text) instanceof Map<?, ?> map) {
                return map;
            }
            throw SourceFile.invalid(name + " does not contain a mapping");
        } catch (MarkedYamlEngineException e) {
            // The exception's own message quotes the file, which may contain passwords.
            throw SourceFile.invalid(name
                    + e.getProblemMark().map(mark -> ":" + (mark.getLine() + 1)).orElse("") + ": " + e.getProblem());
        } catch (YamlEngineException | StackOverflowError e) {
            throw SourceFile.invalid(name + " is not valid YAML");
        }
    }

    @Override
    protected Object constructObject(Node node) {
        Tag tag = node.getTag();
        if (tag.getValue().equals("!reset")) {
            return new Replacement(null);
        }
        if (tag.getValue().equals("!override")) {
            node.setTag(node instanceof ScalarNode ? Tag.STR : node instanceof MappingNode ? Tag.MAP : Tag.SEQ);
            return new Replacement(super.constructObject(node));
        }
        // Numbers keep their spelling: a version 1.10 must not become 1.1.
        return node instanceof ScalarNode number && (tag.equals(Tag.INT) || tag.equals(Tag.FLOAT))
                ? number.getValue()
                : super.constructObject(node);
    }
}
