package dev.vt.control.compute.log;

import dev.vt.api.node.NodePlan;
import dev.vt.control.apps.secret.SecretDelivery;
import dev.vt.manifest.secrets.SecretBytes;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Where nodes send lines of workloads, as the cluster's configuration says it: {@code NAME=URL ENV}. The environment's secrets whose names begin with the
 * forwarder's are its credentials, and nodes get these and no others (ADR 151). Thread-safe.
 */
public final class LogForwarding {
    private final Supplier<List<String>> configured;
    private final SecretDelivery secrets;

    /** @param configured asked for each plan */
    public LogForwarding(Supplier<List<String>> configured, SecretDelivery secrets) {
        this.configured = configured;
        this.secrets = secrets;
    }

    /** For every node; in the order of the configuration. */
    public List<NodePlan.LogForwarder> plan() {
        return configured.get().stream()
                .map(text -> {
                    int space = text.indexOf(' ');
                    return space < 0
                            ? new NodePlan.LogForwarder(text, null)
                            : new NodePlan.LogForwarder(
                                    text.substring(0, space),
                                    secrets.current(text.substring(space + 1)).orElse(null));
                })
                .toList();
    }

    /** Whether this version has the forwarder's credentials now. */
    public boolean uses(String name, String versionId) {
        return plan().stream()
                .anyMatch(
                        each -> each.destination().startsWith(name + "=") && versionId.equals(each.secretsVersionId()));
    }

    /** Its credentials as a canonical file, to be closed. */
    public Optional<SecretBytes> open(String name, String versionId) {
        String prefix = name.toUpperCase(Locale.ROOT).replace('-', '_') + "_";
        return secrets.open(versionId, key -> key.startsWith(prefix));
    }
}
