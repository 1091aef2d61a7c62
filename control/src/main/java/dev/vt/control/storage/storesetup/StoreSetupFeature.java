package dev.vt.control.storage.storesetup;

import dev.vt.api.node.BackupStore;
import dev.vt.backup.recovery.Catalog;
import dev.vt.backup.recovery.ClusterAccess;
import dev.vt.backup.recovery.RecoveryFile;
import dev.vt.backup.recovery.RecoveryObjects;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.backupstore.Rehearsal;
import dev.vt.control.cluster.backupstore.StoreLocality;
import dev.vt.control.cluster.backupstore.StoreRecords;
import dev.vt.control.cluster.backupstore.StoreRecords.Credentials;
import dev.vt.control.cluster.backupstore.StoreRecords.RecoveryKey;
import dev.vt.control.cluster.config.ConfigEdits;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.storage.volumebackup.BackupStores;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.IoErrors;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves {@code /v1/cluster/backup-store}. */
public final class StoreSetupFeature implements Feature {
    private static final String PATH = "/v1/cluster/backup-store";
    private static final int FEATURE_LEVEL = 6;
    private static final int MAX_RECOVERY_FILES = 16;

    record Setup(
            @Doc("`s3:https://HOST/BUCKET[/PREFIX]` or `dir:/PATH`. The default is the current store.")
            @Text(max = 600)
            @Nullable
            String location,

            @Doc("Replaces the store of this name, for example after its content was moved.")
            @Text(max = 32, pattern = "^[a-z][a-z0-9-]*$")
            @Nullable
            String name,

            @Doc("The default is the one that the cluster has for this location.") @Text(max = 256) @Nullable
            String accessKeyId,

            @Text(max = 256) @Nullable String secretAccessKey,

            @Doc("Needed only if the store does not name its region.") @Text(max = 64) @Nullable
            String region,

            @Doc("The certificate of the store's CA, if that is private.") @Nullable
            String caPem,

            @Doc("Makes all earlier recovery files unusable.") @OmitEmpty
            boolean revokeEarlier) {
        @Override
        public String toString() {
            return "Setup[redacted]";
        }
    }

    private final ClusterDomain cluster;
    private final BackupStores stores;
    private final StoreRecords records;
    private final RecoveryDocuments documents;
    private final StoreAudit audit;

    /**
     * @param documents what the holder of a recovery file can read, by name; includes {@link ClusterAccess}
     * @param catalog the volumes, VMs and site environments that have backups
     */
    public StoreSetupFeature(
            ClusterDomain cluster,
            BackupStores stores,
            Supplier<Map<String, Record>> documents,
            Supplier<List<Catalog.Subject>> catalog) {
        this.audit = new StoreAudit(cluster.context, stores, catalog);
        this.cluster = cluster;
        this.stores = stores;
        this.records = new StoreRecords(cluster.store, cluster.keys, cluster.context.random());
        this.documents = new RecoveryDocuments(cluster, stores, records, documents);
    }

    public StoreStatus status() {
        return StoreStatus.of(entries(), records.recoveryKeys(), !stores.allowWrites(), StoreLocality::isOnThisMachine);
    }

    private List<String> entries() {
        return cluster.committedConfig().backup().stores();
    }

    @Override
    public String name() {
        return "backup_store";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<SealedRecords> sealedRecords() {
        return List.of(records.sealedRecords());
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(documents, audit);
    }

    @Override
    public List<OverviewSource> overview() {
        return List.of(OverviewSource.problems("backup stores", Access.operator("cluster:read"), audit::problems));
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.get(
                                "backup_store.get",
                                PATH,
                                Access.operator("cluster:read"),
                                _ -> Reply.ok(RecordJson.write(status())))
                        .withSignature(new Signature(
                                "Get the backup store, and whether it would outlast the machines",
                                Signature.Kind.GET,
                                null,
                                StoreStatus.class)),
                Endpoint.post("backup_store.setup", PATH, Access.operator("cluster:admin"), this::setUp)
                        .withSignature(new Signature(
                                "Test a backup store and use it for new backups; the secret is a recovery file",
                                Signature.Kind.CREATE_WITH_SECRET,
                                Setup.class,
                                StoreStatus.class))
                        .audited()
                        .withStepUp());
    }

    private Reply setUp(Call call) {
        Setup body = RequestReader.read(call.bodyObject(), Setup.class);
        if (!stores.allowWrites()) {
            throw new ProblemException(Rehearsal.refusal());
        }
        if (cluster.store.featureLevel() < FEATURE_LEVEL) {
            throw refusal(
                    ErrorCode.NOT_SUPPORTED,
                    "not all servers support recovery files yet",
                    "finish upgrading the servers");
        }
        BackupStore store = store(body);
        String clusterId = cluster.clusters.require().id();
        RecoveryObjects.Keys pair = RecoveryObjects.Keys.generate();
        RecoveryKey key = new RecoveryKey(
                cluster.context.ids().next("rk"),
                pair.publicKey(),
                store.location(),
                cluster.context.clock().instant(),
                false);
        RecoveryFile file = new RecoveryFile(RecoveryFile.FORMAT, clusterId, key.id(), pair.privateKey(), store);
        Reply reply = cluster.context
                .mutations()
                .run(
                        call,
                        draft -> {
                            String name = Objects.requireNonNullElse(
                                    body.name(), StoreList.nameFor(entries(), store.location()));
                            new ConfigEdits(cluster.store, cluster.clusters)
                                    .editStores(
                                            draft,
                                            entries -> StoreList.withFirst(entries, name, store.location()),
                                            "set up the backup store " + name);
                            records.changeRecoveryKeys(draft, earlier -> withKey(earlier, key, body.revokeEarlier()));
                            records.putCredentials(draft, store);
                            test(file, key);
                            Audit.allowed(draft, call, call.endpoint().operation(), clusterId);
                            draft.created()
                                    .resource(clusterId)
                                    .secret(file.text())
                                    .change(Change.update(
                                            "config", clusterId, "cluster", "backs up to " + store.location()));
                        },
                        _ -> Optional.of(RecordJson.write(status())));
        cluster.config.refresh();
        return reply;
    }

    private BackupStore store(Setup body) {
        String location = Optional.ofNullable(body.location())
                .map(typed -> typed.strip().replaceFirst("/+$", ""))
                .or(() -> entries().stream().findFirst())
                .flatMap(typed -> BackupStores.parse(typed, Credentials.NONE))
                .map(BackupStore::location)
                .orElseThrow(() -> refusal(
                        ErrorCode.INVALID_ARGUMENT,
                        "the location must be s3:https://HOST/BUCKET[/PREFIX] or dir:/PATH, without credentials",
                        "vt backups setup s3:https://HOST/BUCKET"));
        Credentials known = stores.open(StoreList.nameFor(entries(), location))
                .map(Credentials::of)
                .orElse(Credentials.NONE);
        Credentials given = new Credentials(body.accessKeyId(), body.secretAccessKey(), body.region(), body.caPem());
        Credentials key = given.accessKeyId() == null && given.secretAccessKey() == null ? known : given;
        if (location.startsWith("dir:")
                ? !given.equals(Credentials.NONE)
                : key.accessKeyId() == null || key.secretAccessKey() == null) {
            throw refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "an S3 store needs an access key ID and a secret access key, and a directory takes no credentials",
                    "vt backups setup s3:https://HOST/BUCKET --store-credentials-file FILE");
        }
        return BackupStores.parse(
                        location,
                        new Credentials(
                                key.accessKeyId(),
                                key.secretAccessKey(),
                                given.region() == null ? known.region() : given.region(),
                                given.caPem() == null ? known.caPem() : given.caPem()))
                .orElseThrow();
    }

    private static List<RecoveryKey> withKey(List<RecoveryKey> earlier, RecoveryKey key, boolean revoke) {
        if (!revoke && earlier.stream().filter(each -> !each.revoked()).count() >= MAX_RECOVERY_FILES) {
            throw refusal(
                    ErrorCode.INVALID_STATE,
                    "the cluster already has " + MAX_RECOVERY_FILES + " recovery files",
                    "vt backups setup --revoke-earlier");
        }
        return Stream.concat(earlier.stream().map(each -> revoke ? each.asRevoked() : each), Stream.of(key))
                .toList();
    }

    /** Does what a recovery would, so that a file is issued only if it works. */
    private void test(RecoveryFile file, RecoveryKey key) {
        try {
            documents.write(file.store(), key);
            ClusterAccess _ = ClusterAccess.fetch(file, cluster.context.clock());
        } catch (IOException e) {
            String path = file.store().path();
            throw refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "the server cannot use the store, so nothing was changed: " + IoErrors.describe(e),
                    path == null
                            ? "check the address and the credentials, and that the bucket exists"
                            : "mount the directory on every machine, and let the server write to it; on a single machine: sudo vt setup --backup-store dir:"
                                    + path);
        }
    }

    private static ProblemException refusal(ErrorCode code, String detail, String hint) {
        return new ProblemException(Problem.of(code, detail).withHint(hint));
    }
}
