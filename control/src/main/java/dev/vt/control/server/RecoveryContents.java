package dev.vt.control.server;

import dev.vt.backup.recovery.ClusterAccess;
import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.crypto.masterkey.MasterKeyFile;
import dev.vt.images.RegistryHost;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Collects what the holder of a recovery file can read. Thread-safe. */
final class RecoveryContents implements Supplier<Map<String, Record>> {
    private final Domains domains;
    private final ServerOptions options;
    private final BooleanSupplier acme;

    /** @param acme whether the certificate of the API comes from an ACME CA */
    RecoveryContents(Domains domains, ServerOptions options, BooleanSupplier acme) {
        this.domains = domains;
        this.options = options;
        this.acme = acme;
    }

    @Override
    public Map<String, Record> get() {
        return Map.of(ClusterAccess.OBJECT, access());
    }

    private ClusterAccess access() {
        if (!(options.keys() instanceof MasterKeyFile keys)) {
            throw new ProblemException(
                    Problem.of(ErrorCode.MASTER_KEY_UNAVAILABLE, "the master key cannot be exported"));
        }
        return new ClusterAccess(
                keys.export(),
                domains.cluster.authorities.get().pem(),
                serverUrls(),
                options.registries().domain(),
                acme.getAsBoolean(),
                domains.iam.users.operatorEmails().stream().findFirst().orElse(""));
    }

    private List<String> serverUrls() {
        List<String> registered = domains.cluster.store.read(Servers::liveAddresses).stream()
                .map(addresses -> addresses.api().toString())
                .sorted()
                .toList();
        String advertised = options.registries().advertised();
        return registered.isEmpty() && !advertised.isEmpty()
                ? List.of("https://"
                        + RegistryHost.of(advertised, options.listen().getPort()))
                : registered;
    }
}
