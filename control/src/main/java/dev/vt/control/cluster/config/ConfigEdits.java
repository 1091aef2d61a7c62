package dev.vt.control.cluster.config;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.cluster.membership.Clusters;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import java.util.Optional;
import java.util.function.Function;

/** Lets a reconciler change a key: a revision like any other, with the system as its author. Thread-safe. */
public final class ConfigEdits {
    /** @param comment why, for whoever reads the revisions */
    public record Edit(String section, String key, String value, String comment) {}

    private final ConfigRevisions revisions;
    private final Clusters clusters;

    public ConfigEdits(StateReader state, Clusters clusters) {
        this.revisions = new ConfigRevisions(state);
        this.clusters = clusters;
    }

    /** @param wanted decides by the newest revision; if there is a newer one by then, the draft is made again */
    public void edit(Draft draft, Function<ClusterConfig, Optional<Edit>> wanted) {
        ConfigState state = revisions.newest().map(ConfigRevision::state).orElseGet(ConfigState::initial);
        wanted.apply(ConfigSchema.lenient(state.document())).ifPresent(edit -> {
            ObjectNode document = state.document().deepCopy();
            document.withObjectProperty(edit.section()).put(edit.key(), edit.value());
            AggregateKey key = ConfigRevisions.key(clusters.require().id());
            draft.expect(key, Math.toIntExact(state.revision()));
            draft.decided(
                    ConfigDecider.decide(state, new ConfigCommand.Set(document, edit.comment())),
                    event -> new NewEvent(
                            key, ConfigEventCodec.type(event), Owner.NONE, ConfigEventCodec.payload(event)));
        });
    }
}
