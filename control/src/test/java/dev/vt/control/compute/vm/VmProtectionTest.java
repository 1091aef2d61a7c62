package dev.vt.control.compute.vm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.cluster.membership.ClusterCondition;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class VmProtectionTest {
    @Test
    void onlyAnOverdueBackupIsAClusterCondition() {
        VmProtection.Latest latest = new VmProtection.Latest("vbk_1", Instant.EPOCH);

        assertThat(new VmProtection(300, 14, latest, false, null).condition("vm_1", "db"))
                .isEmpty();
        assertThat(new VmProtection(300, 14, latest, true, null).condition("vm_1", "db"))
                .contains(new ClusterCondition(
                        "vm_backup_overdue",
                        "VM db has no backup newer than 1970-01-01T00:00:00Z; see vt vms backups list db",
                        "vm_1"));
    }
}
