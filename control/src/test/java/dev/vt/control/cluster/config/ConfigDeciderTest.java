package dev.vt.control.cluster.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.cluster.membership.FeatureLevels;
import dev.vt.eventlog.AggregateKey;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ConfigDeciderTest {
    private static final int LEVEL = FeatureLevels.SUPPORTED;
    private static final String VOTERS = "raft.desired_voters";
    private static final ConfigCommand FOLLOW = new ConfigCommand.FollowDefaults();

    private static ConfigState after(String document) {
        return state(accepted(ConfigState.initial(), set(document)));
    }

    private static ConfigState state(ConfigEvent event) {
        return new ConfigState(event.revision(), event.document(), Objects.requireNonNull(event.setKeys()));
    }

    /** A revision of a release whose defaults differed: only the named keys of the document were set. */
    private static ConfigState earlier(String document, String... setKeys) {
        return new ConfigState(1, ConfigSchema.complete(ConfigDocuments.parse(document)), List.of(setKeys));
    }

    private static ConfigCommand set(String document) {
        return new ConfigCommand.Set(ConfigDocuments.parse(document), List.of(), "why");
    }

    private static ConfigEvent accepted(ConfigState state, ConfigCommand command) {
        return accepted(state, command, LEVEL);
    }

    private static ConfigEvent accepted(ConfigState state, ConfigCommand command, int level) {
        return switch (ConfigDecider.decide(state, command, level)) {
            case Decision.Accepted<ConfigEvent>(List<ConfigEvent> events) -> events.getFirst();
            case Decision.Refused<ConfigEvent> refused -> throw new AssertionError(refused.toString());
        };
    }

    @Test
    void theFirstRevisionHoldsEveryKeyAndNamesWhatChanged() {
        ConfigEvent event = accepted(
                ConfigState.initial(), set("{\"raft\": {\"desired_voters\": 5}, \"limits\": {\"page_items\": 100}}"));

        assertThat(event.revision()).isEqualTo(1);
        assertThat(event.changedKeys()).containsExactly("limits.page_items", "raft.desired_voters");
        assertThat(event.document().at("/detection/suspect_after_seconds").asInt())
                .isEqualTo(15);
        assertThat(event.comment()).isEqualTo("why");
    }

    @Test
    void anEqualDocumentChangesNothing() {
        ConfigState state = after("{\"raft\": {\"desired_voters\": 5}}");

        assertThat(ConfigDecider.decide(state, set("{\"raft\": {\"desired_voters\": 5}, \"edge\": {}}"), LEVEL))
                .isEqualTo(Decision.unchanged());
        assertThat(ConfigDecider.decide(ConfigState.initial(), set("{}"), LEVEL))
                .isEqualTo(Decision.unchanged());
    }

    @Test
    void anOmittedKeyRevertsToItsDefault() {
        ConfigEvent event = accepted(after("{\"raft\": {\"desired_voters\": 5}}"), set("{}"));

        assertThat(event.revision()).isEqualTo(2);
        assertThat(event.changedKeys()).containsExactly("raft.desired_voters");
        assertThat(event.setKeys()).isEmpty();
    }

    @Test
    void aRollbackIsANewRevisionAndHeldAgainstTheRulesOfToday() {
        ConfigState state = after("{\"raft\": {\"desired_voters\": 5}}");
        ConfigEvent back = accepted(state, new ConfigCommand.RollBack(earlier("{}"), null));

        assertThat(back).isInstanceOf(ConfigEvent.RolledBack.class);
        assertThat(back.revision()).isEqualTo(2);
        assertThat(((ConfigEvent.RolledBack) back).toRevision()).isEqualTo(1);
        Decision<ConfigEvent> gone = ConfigDecider.decide(
                state,
                new ConfigCommand.RollBack(
                        new ConfigState(1, ConfigDocuments.parse("{\"raft\": {\"gone\": 1}}"), List.of()), null),
                LEVEL);
        assertThat(gone)
                .isInstanceOfSatisfying(
                        Decision.Refused.class,
                        refused -> assertThat(refused.problem().code()).isEqualTo(ErrorCode.CONFIG_INVALID));
    }

    @Test
    void sendingBackTheWholeDocumentSetsOnlyWhatChanged() {
        ConfigState state = earlier("{\"limits\": {\"page_items\": 100}}");
        ObjectNode document = state.document().deepCopy();
        document.withObjectProperty("raft").put("desired_voters", 5);

        ConfigEvent event = accepted(state, new ConfigCommand.Set(document, List.of(), null));

        assertThat(event.setKeys()).containsExactly(VOTERS);
        assertThat(event.changedKeys()).containsExactly(VOTERS);
    }

    @Test
    void aKeyCanBeSetToItsDefaultAndUnsetAgain() {
        ConfigState initial = ConfigState.initial();
        ConfigEvent set = accepted(initial, new ConfigCommand.Set(initial.document(), List.of(VOTERS), null));
        ConfigEvent unset = accepted(state(set), set("{}"));

        assertThat(set.setKeys()).containsExactly(VOTERS);
        assertThat(unset.setKeys()).isEmpty();
        assertThat(unset.changedKeys()).containsExactly(VOTERS);
    }

    @Test
    void onlyKeysThatAreNotSetFollowNewDefaults() {
        ConfigState state = earlier("{\"raft\": {\"desired_voters\": 5}, \"limits\": {\"page_items\": 100}}", VOTERS);

        ConfigEvent event = accepted(state, FOLLOW);

        assertThat(event.changedKeys()).containsExactly("limits.page_items");
        assertThat(event.document())
                .hasToString(earlier("{\"raft\": {\"desired_voters\": 5}}")
                        .document()
                        .toString());
        assertThat(event.setKeys()).containsExactly(VOTERS);
        assertThat(ConfigDecider.decide(state(event), FOLLOW, LEVEL)).isEqualTo(Decision.unchanged());
        assertThat(ConfigDecider.decide(state(event), new ConfigCommand.RollBack(state, null), LEVEL))
                .as("a rollback does not bring an old default back")
                .isEqualTo(Decision.unchanged());
        assertThat(ConfigDecider.decide(ConfigState.initial(), FOLLOW, LEVEL)).isEqualTo(Decision.unchanged());
    }

    @Test
    void aDefaultThatConflictsWithASetKeyIsLeftOutAndReported() {
        ConfigState state = earlier("""
                {"detection": {"suspect_after_seconds": 100, "offline_after_seconds": 200},
                 "limits": {"page_items": 100}}""", "detection.suspect_after_seconds");

        ConfigEvent event = accepted(state, FOLLOW);

        assertThat(event.changedKeys()).containsExactly("limits.page_items");
        assertThat(ConfigDefaults.pending(state(event))).singleElement().satisfies(advice -> {
            assertThat(advice.path()).isEqualTo("detection.offline_after_seconds");
            assertThat(advice.message()).contains("conflicts");
        });
    }

    @Test
    void whileOlderServersRemainDefaultsStayAndEventsHaveTheirVersion() {
        ConfigState state = earlier("{\"limits\": {\"page_items\": 100}}");
        ConfigCommand voters = set("{\"raft\": {\"desired_voters\": 5}}");
        AggregateKey key = ConfigRevisions.key("cls_1");

        assertThat(ConfigDecider.decide(state, FOLLOW, LEVEL - 1)).isEqualTo(Decision.unchanged());
        ConfigEvent event = accepted(state, voters, 4);
        assertThat(event.changedKeys()).containsExactly(VOTERS);
        assertThat(event.encode(key).version()).isEqualTo(1);
        assertThat(event.encode(key).payload().has("set_keys")).isFalse();
        assertThat(accepted(state, voters).encode(key).version()).isEqualTo(2);
    }
}
