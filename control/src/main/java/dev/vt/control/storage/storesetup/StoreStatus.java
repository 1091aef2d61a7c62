package dev.vt.control.storage.storesetup;

import dev.vt.control.cluster.backupstore.StoreRecords;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.storage.volumebackup.BackupStores;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Whether the cluster could be recovered after the loss of its machines. */
@Ref("BackupStoreStatus")
public record StoreStatus(
        @Doc("The store for new backups.") @Nullable String name,
        @Nullable String location,

        @Doc("When the newest recovery file for this store was written.") @Nullable
        Instant recoveryFileAt,

        @Doc("The most serious gap; absent if there is none.") @Nullable
        Risk risk) {
    private static final String ADD_STORE = "vt backups setup s3:https://HOST/BUCKET";

    /** Ordered from the most serious. */
    public enum Code {
        REHEARSAL,
        NO_STORE,
        STORE_ON_MACHINE,
        NO_RECOVERY_FILE
    }

    /** What a loss of the machines would cost. */
    @Ref("BackupStoreRisk")
    public record Risk(Code code, String message, String fix) {}

    static StoreStatus of(
            List<String> entries, List<StoreRecords.RecoveryKey> keys, boolean rehearsal, Predicate<String> isLocal) {
        if (entries.isEmpty()) {
            return new StoreStatus(
                    null,
                    null,
                    null,
                    new Risk(Code.NO_STORE, "the cluster has no backup store, so nothing is backed up", ADD_STORE));
        }
        String location = StoreList.location(entries.getFirst());
        Instant newest = keys.reversed().stream()
                .filter(key -> !key.revoked() && key.location().equals(location))
                .map(StoreRecords.RecoveryKey::createdAt)
                .findFirst()
                .orElse(null);
        Risk risk = null;
        if (rehearsal) {
            risk = new Risk(
                    Code.REHEARSAL,
                    "this cluster is the rehearsal of a restore: it runs no jobs, and nothing is backed up",
                    "discard the machine when you have checked the data");
        } else if (isLocal.test(location)) {
            risk = new Risk(
                    Code.STORE_ON_MACHINE,
                    "the backup store " + location + " is on the server's machine, and would be lost with it",
                    ADD_STORE);
        } else if (newest == null) {
            risk = new Risk(
                    Code.NO_RECOVERY_FILE, "no recovery file names the backup store " + location, "vt backups setup");
        }
        return new StoreStatus(BackupStores.name(entries.getFirst()), location, newest, risk);
    }
}
