package dev.vt.backup;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.vt.api.node.BackupStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RepositoryTest {
    private static final BackupStore STORE =
            new BackupStore("main", "dir", "/backups", null, null, null, null, false, null, null, null);

    /** After a restore of the control plane, the server appends a suffix to the path of every new repository. */
    @Test
    void aPathMayEndWithASuffix() {
        assertThatCode(() -> new Repository(STORE, "cls_1/org_1/vol_1-0123456789ab", new byte[0]))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/etc", "a/../b", "a//b", "-o", "a/-o"})
    void aPathThatCouldLeaveTheStoreIsRefused(String path) {
        assertThatIllegalArgumentException().isThrownBy(() -> new Repository(STORE, path, new byte[0]));
    }
}
