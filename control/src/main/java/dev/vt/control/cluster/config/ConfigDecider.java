package dev.vt.control.cluster.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.cluster.config.ConfigSchema.Reading;
import dev.vt.control.cluster.config.ConfigSchema.Violation;
import dev.vt.control.cluster.membership.FeatureLevels;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Decides configuration commands: a document becomes the next revision if it is valid and differs from the current one.
 * Pure.
 */
final class ConfigDecider {
    static final String DEFAULTS_COMMENT = "applied the defaults of a new release";

    private ConfigDecider() {}

    /** @param featureLevel the cluster's */
    static Decision<ConfigEvent> decide(ConfigState state, ConfigCommand command, int featureLevel) {
        // While older servers remain, each leader would apply its own defaults.
        boolean upgraded = featureLevel >= FeatureLevels.SUPPORTED;
        if (command instanceof ConfigCommand.FollowDefaults && !upgraded) {
            return Decision.unchanged();
        }
        ConfigState wanted = switch (command) {
            case ConfigCommand.Set set -> edited(state, set);
            case ConfigCommand.RollBack back -> upgraded ? ConfigDefaults.followed(back.target()) : back.target();
            case ConfigCommand.FollowDefaults _ -> ConfigDefaults.followed(state);
        };
        return switch (ConfigSchema.read(wanted.document())) {
            case Reading.Invalid(List<Violation> violations) -> Decision.refuse(invalid(violations));
            case Reading.Valid(ObjectNode document, ClusterConfig _) ->
                revise(state, new ConfigState(state.revision() + 1, document, wanted.setKeys()), command, featureLevel);
        };
    }

    /** Returns the content that the command asks for, which is not validated. */
    static ConfigState edited(ConfigState state, ConfigCommand.Set command) {
        SortedMap<String, JsonNode> given = ConfigSchema.flat(command.document());
        ObjectNode current = ConfigSchema.complete(state.document());
        SortedSet<String> setKeys = new TreeSet<>(state.setKeys());
        setKeys.addAll(command.setKeys());
        setKeys.addAll(ConfigDiff.of(current, command.document()).paths());
        setKeys.retainAll(given.keySet());

        // An omitted key that already follows the default keeps its value, which only FollowDefaults changes.
        ObjectNode document = command.document().deepCopy();
        for (ConfigKey key : ConfigSchema.keys()) {
            JsonNode section = document.path(key.section());
            if (!given.containsKey(key.path())
                    && !state.setKeys().contains(key.path())
                    && (section.isObject() || section.isMissingNode())) {
                document.withObjectProperty(key.section()).set(key.name(), key.in(current));
            }
        }
        return new ConfigState(state.revision(), document, List.copyOf(setKeys));
    }

    private static Decision<ConfigEvent> revise(
            ConfigState state, ConfigState next, ConfigCommand command, int featureLevel) {
        ConfigDiff diff = ConfigDiff.of(state.document(), next.document());
        SortedSet<String> paths = new TreeSet<>(diff.paths());
        boolean storesSetKeys = featureLevel >= ConfigEvent.SET_KEYS_LEVEL;
        if (storesSetKeys) {
            paths.addAll(SetKeys.added(state, next));
            paths.addAll(SetKeys.added(next, state));
        }
        if (paths.isEmpty()) {
            return Decision.unchanged();
        }
        long revision = next.revision();
        ObjectNode document = next.document();
        List<String> changed = List.copyOf(paths);
        List<String> setKeys = storesSetKeys ? next.setKeys() : null;
        return Decision.accept(
                switch (command) {
                    case ConfigCommand.Set set ->
                        new ConfigEvent.Set(revision, document, changed, setKeys, set.comment());
                    case ConfigCommand.FollowDefaults _ ->
                        new ConfigEvent.Set(revision, document, changed, setKeys, DEFAULTS_COMMENT);
                    case ConfigCommand.RollBack(ConfigState target, var comment) ->
                        target.revision() == 0
                                ? new ConfigEvent.Reset(revision, document, changed, comment)
                                : new ConfigEvent.RolledBack(
                                        revision, document, changed, setKeys, comment, target.revision());
                });
    }

    static Problem invalid(List<Violation> violations) {
        Violation first = violations.getFirst();
        String more = violations.size() == 1 ? "" : " (and " + (violations.size() - 1) + " more)";
        return Problem.of(ErrorCode.CONFIG_INVALID, first.path() + " " + first.message() + more)
                .withDetails(Map.of(
                        "errors", violations.stream().map(Violation::details).toList()));
    }
}
