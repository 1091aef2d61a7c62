package dev.vt.control.cluster.config;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.cluster.metadata.Cluster;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.AggregateKey;
import dev.vt.kernel.Json;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Lets another feature change a key. The change is an ordinary revision. Thread-safe. */
public final class ConfigEdits {
    /**
     * A new value for one key.
     *
     * @param comment the reason, shown in the revision history
     */
    public record Edit(String section, String key, String value, String comment) {}

    private final ConfigRevisions revisions;
    private final Clusters clusters;

    public ConfigEdits(StateReader state, Clusters clusters) {
        this.revisions = new ConfigRevisions(state);
        this.clusters = clusters;
    }

    /** @param wanted chooses the edit from the newest revision; it runs again if another revision is committed first */
    public void edit(Draft draft, Function<ClusterConfig, Optional<Edit>> wanted) {
        ConfigState state = revisions.current();
        wanted.apply(ConfigSchema.lenient(state.document())).ifPresent(edit -> {
            ObjectNode document = state.document().deepCopy();
            document.withObjectProperty(edit.section()).put(edit.key(), edit.value());
            decide(draft, state, new ConfigCommand.Set(document, List.of(), edit.comment()));
        });
    }

    /** Changes {@code backup.stores}. */
    public void editStores(Draft draft, UnaryOperator<List<String>> change, String comment) {
        ConfigState state = revisions.current();
        ObjectNode document = state.document().deepCopy();
        List<String> stores =
                change.apply(ConfigSchema.lenient(document).backup().stores());
        document.withObjectProperty("backup").set("stores", Json.toTree(stores));
        decide(draft, state, new ConfigCommand.Set(document, List.of(), comment));
    }

    void followDefaults(Draft draft) {
        decide(draft, revisions.current(), new ConfigCommand.FollowDefaults());
    }

    private void decide(Draft draft, ConfigState state, ConfigCommand command) {
        Cluster cluster = clusters.require();
        AggregateKey key = ConfigRevisions.key(cluster.id());
        draft.expect(key, Math.toIntExact(state.revision()));
        draft.decided(ConfigDecider.decide(state, command, cluster.featureLevel()), event -> event.encode(key));
    }
}
