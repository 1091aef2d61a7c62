package dev.vt.control.cluster.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each release has a fixture with every key of its cluster configuration and the key's default. */
class ReleasedConfigTest {
    private static final List<String> READ_BY_CORE_PROJECTIONS = List.of(
            "scheduler.reserved_memory_bytes", "scheduler.reserved_memory_percent", "network.address_cooldown_hours");

    private final List<ConfigRevision> history = new ArrayList<>();

    static ObjectNode defaults(String release) throws IOException {
        return (ObjectNode)
                Json.parse(Files.readAllBytes(Path.of("src/test/resources/released", release, "config.json")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"b118f669", "cbc874ef", "6be5845c"})
    void everyReleasedKeyIsAccepted(String release) throws IOException {
        JsonNode released = defaults(release);

        assertThat(ConfigSchema.flat(released)).hasSizeGreaterThan(100);
        assertThat(ConfigSchema.read(released)).isInstanceOf(ConfigSchema.Reading.Valid.class);
    }

    /** Events before the first revision are applied with the defaults, so a replay would produce other rows. */
    @ParameterizedTest
    @ValueSource(strings = {"b118f669", "cbc874ef", "6be5845c"})
    void theDefaultsThatCoreProjectionsReadNeverChange(String release) throws IOException {
        assertThat(ConfigSchema.flat(defaults(release))).containsKeys(READ_BY_CORE_PROJECTIONS.toArray(String[]::new));
        assertThat(ConfigDiff.of(defaults(release), ConfigState.initial().document())
                        .paths())
                .doesNotContainAnyElementsOf(READ_BY_CORE_PROJECTIONS);
    }

    @Test
    void theKeysAddedAtLevel4HaveTheirReleasedDefaults() throws IOException {
        Map<String, JsonNode> added = ConfigSchema.flat(defaults("cbc874ef"));
        added.keySet().removeAll(ConfigSchema.flat(defaults("b118f669")).keySet());

        assertThat(SetKeys.ADDED_AT_LEVEL_4).isEqualTo(added);
    }

    @Test
    void setKeysAreInferredFromTheRevisionsOfReleasedVersions() throws IOException {
        ObjectNode first = defaults("b118f669");
        first.withObjectProperty("raft").put("desired_voters", 5);
        assertThat(revise(first, null)).containsExactly("raft.desired_voters");

        // After the upgrade, the changed keys include all new ones.
        ObjectNode second = defaults("cbc874ef");
        first.properties()
                .forEach(
                        section -> second.withObjectProperty(section.getKey()).setAll((ObjectNode) section.getValue()));
        second.withObjectProperty("acme").put("email", "ops@example.com");
        assertThat(revise(second, null)).containsExactly("acme.email", "raft.desired_voters");

        ObjectNode third = second.deepCopy();
        third.withObjectProperty("raft").put("desired_voters", 3);
        third.withObjectProperty("limits").put("page_items", 100);
        assertThat(revise(third, null)).containsExactly("acme.email", "limits.page_items", "raft.desired_voters");

        assertThat(revise(second, 2L)).containsExactly("acme.email", "raft.desired_voters");
        assertThat(revise(defaults("cbc874ef"), 0L)).isEmpty();
    }

    /** Appends a revision as the released versions stored it, and returns its set keys. */
    private List<String> revise(ObjectNode document, @Nullable Long toRevision) throws IOException {
        ObjectNode before =
                history.isEmpty() ? defaults("b118f669") : history.getLast().document();
        List<String> changed = ConfigDiff.of(before, document).paths();
        history.add(new ConfigRevision(
                history.size() + 1L, document, changed, null, null, toRevision, "user", "usr_1", Instant.EPOCH, 0));
        return SetKeys.inferred(history).setKeys();
    }
}
