package dev.vt.control.cluster.metadata;

import dev.vt.control.framework.resource.StateReader;
import java.util.Optional;

/** The facade for the cluster record. Thread-safe. */
public final class Clusters {
    private final StateReader state;

    public Clusters(StateReader state) {
        this.state = state;
    }

    /** Returns empty only before the first start has committed. */
    public Optional<Cluster> current() {
        return state.read(handle -> handle.createQuery("SELECT * FROM clusters ORDER BY id LIMIT 1")
                .map((row, context) -> Cluster.of(row))
                .findOne());
    }

    /** @throws IllegalStateException before the first start has committed */
    public Cluster require() {
        return current().orElseThrow(() -> new IllegalStateException("the cluster is not initialized yet"));
    }
}
