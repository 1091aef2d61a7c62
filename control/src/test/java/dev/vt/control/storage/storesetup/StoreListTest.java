package dev.vt.control.storage.storesetup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.cluster.backupstore.StoreRecords;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreListTest {
    private static final String BUCKET = "s3:https://s3.example.com/backups";
    private static final List<String> ENTRIES = List.of("main=dir:/srv/a", "cold=" + BUCKET + " env_a");

    @Test
    void theStoresOfExistingBackupsRetainTheirNames() {
        assertThat(StoreList.nameFor(ENTRIES, BUCKET)).isEqualTo("cold");
        assertThat(StoreList.nameFor(ENTRIES, "dir:/srv/b")).isEqualTo("main-2");
        assertThat(StoreList.withFirst(ENTRIES, "cold", BUCKET)).containsExactly("cold=" + BUCKET, "main=dir:/srv/a");
    }

    @Test
    void aRecoveryFileCountsOnlyForTheStoreThatItNames() {
        List<StoreRecords.RecoveryKey> keys =
                List.of(new StoreRecords.RecoveryKey("rk_1", "", BUCKET, Instant.EPOCH, false));
        assertThat(StoreStatus.of(ENTRIES.reversed(), keys, false, _ -> false).risk())
                .isNull();
        assertThat(StoreStatus.of(ENTRIES, keys, false, _ -> false).risk())
                .extracting("code")
                .isEqualTo(StoreStatus.Code.NO_RECOVERY_FILE);
        assertThat(StoreStatus.of(ENTRIES, keys, false, _ -> true).risk())
                .extracting("code")
                .isEqualTo(StoreStatus.Code.STORE_ON_MACHINE);
    }
}
