package dev.vt.control.compute.log;

import dev.vt.api.node.NodePlan;
import dev.vt.control.apps.secret.SecretDelivery;
import dev.vt.manifest.secrets.SecretBytes;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Supplies nodes with the log forwarders of the cluster configuration: {@code NAME=URL ENV}. A forwarder's credentials
 * are the secrets of that environment whose names start with the forwarder's name, and nodes receive only those (ADR
 * 151). Thread-safe.
 */
public final class LogForwarding {
    private final Supplier<List<String>> configured;
    private final SecretDelivery secrets;

    /** @param configured read for each plan */
    public LogForwarding(Supplier<List<String>> configured, SecretDelivery secrets) {
        this.configured = configured;
        this.secrets = secrets;
    }

    /** Returns the forwarders in configuration order. They are the same for every node. */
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

    /** Whether this version of the secrets holds the forwarder's current credentials. */
    public boolean uses(String name, String versionId) {
        return plan().stream()
                .anyMatch(
                        each -> each.destination().startsWith(name + "=") && versionId.equals(each.secretsVersionId()));
    }

    /** Returns the forwarder's credentials as a canonical secrets file. The caller must close it. */
    public Optional<SecretBytes> open(String name, String versionId) {
        String prefix = name.toUpperCase(Locale.ROOT).replace('-', '_') + "_";
        return secrets.open(versionId, key -> key.startsWith(prefix));
    }
}
