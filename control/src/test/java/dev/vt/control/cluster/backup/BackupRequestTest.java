package dev.vt.control.cluster.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.cluster.backup.ClusterBackup.Status;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests backup requests and pruning, without creating any file. */
class BackupRequestTest {
    private static final String PATH = "/v1/cluster/backups";

    @RegisterExtension
    static final TestServer server = TestServer.still();

    @Test
    void aPendingBackupBlocksAnotherAndCannotBeVerified() {
        TestReply first = server.operator().post(PATH, Json.object());
        assertThat(first.json().at("/resource/status").asText()).isEqualTo("requested");

        TestReply second = server.operator().post(PATH, Json.object());

        assertThat(second.code()).isEqualTo("snapshot_in_progress");
        assertThat(second.json().at("/details/backup_id").asText()).isEqualTo(first.id());
        assertThat(server.operator()
                        .send("POST", PATH + "/" + first.id() + "/verify", null)
                        .code())
                .isEqualTo("invalid_state");
    }

    private static ClusterBackup backup(int number, String serverId) {
        AggregateRow row = new AggregateRow(
                "cbak_" + number, null, null, null, null, 2, Instant.EPOCH, Instant.EPOCH, null, number);
        return new ClusterBackup(row, Status.SUCCEEDED, "", serverId, null, null);
    }

    @Test
    void onlyTheOldestBackupsOfThisServerArePruned() {
        List<ClusterBackup> all = List.of(backup(1, "a"), backup(2, "b"), backup(3, "a"), backup(4, "a"));

        assertThat(BackupPlanner.toPrune(all, "a", 2)).containsExactly(all.get(0));
        assertThat(BackupPlanner.toPrune(all, "a", 3)).isEmpty();
        assertThat(BackupPlanner.toPrune(all, "b", 1)).isEmpty();
        assertThat(BackupPlanner.toPrune(all, "c", 1)).isEmpty();
    }
}
