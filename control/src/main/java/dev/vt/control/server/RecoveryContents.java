package dev.vt.control.server;

import dev.vt.api.node.BackupStore;
import dev.vt.backup.recovery.Catalog;
import dev.vt.backup.recovery.ClusterAccess;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.backupstore.StoreRecords;
import dev.vt.control.cluster.membership.ApiName;
import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.crypto.masterkey.MasterKeyFile;
import dev.vt.control.iam.org.Orgs;
import dev.vt.control.postgres.database.Databases;
import dev.vt.images.RegistryHost;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
        return Map.of(ClusterAccess.OBJECT, access(), Catalog.OBJECT, catalog());
    }

    private Catalog catalog() {
        ClusterDomain cluster = domains.cluster;
        Databases databases = new Databases(cluster.context.state(), cluster.keys, cluster.context.random());
        List<Catalog.Subject> subjects = Stream.of(
                        domains.storage.backupCatalog(), domains.sites.backupCatalog(), databases.catalog())
                .flatMap(List::stream)
                .sorted(Comparator.comparing(Catalog.Subject::kind)
                        .thenComparing(Catalog.Subject::name)
                        .thenComparing(Catalog.Subject::id))
                .toList();
        List<String> orgIds = subjects.stream()
                .flatMap(subject -> Stream.ofNullable(subject.orgId()))
                .distinct()
                .toList();
        Map<String, BackupStore> stores = new TreeMap<>();
        for (String name : domains.storage.stores().names()) {
            domains.storage.stores().open(name).ifPresent(store -> stores.put(name, store));
        }
        StoreRecords records = new StoreRecords(cluster.store, cluster.keys, cluster.context.random());
        return new Catalog(
                stores,
                records.recoveryKeys().stream()
                        .collect(Collectors.toMap(StoreRecords.RecoveryKey::id, StoreRecords.RecoveryKey::location)),
                cluster.store.read(handle -> Orgs.namesById(handle, orgIds)),
                subjects);
    }

    private ClusterAccess access() {
        if (!(options.keys() instanceof MasterKeyFile keys)) {
            throw new ProblemException(
                    Problem.of(ErrorCode.MASTER_KEY_UNAVAILABLE, "the master key cannot be exported"));
        }
        // In Raft mode, the leader may have the name only from another server.
        Optional<ApiName> shared = ApiName.find(domains.cluster.store).filter(_ -> options.raft() != null);
        return new ClusterAccess(
                keys.export(),
                domains.cluster.authorities.get().pem(),
                serverUrls(),
                shared.map(ApiName::domain).orElse(options.registries().domain()),
                shared.map(name -> name.source() == ApiName.Source.ACME).orElse(acme.getAsBoolean()),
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
