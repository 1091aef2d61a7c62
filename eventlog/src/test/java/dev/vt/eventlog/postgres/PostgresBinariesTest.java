package dev.vt.eventlog.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PostgresBinariesTest {
    private static final Path DATA = Path.of("/var/lib/vt/postgres/data");
    private static final PostgresBinaries OLD = new PostgresBinaries(Path.of("/usr/lib/postgresql/13/bin"), 13);
    private static final PostgresBinaries FIFTEEN = new PostgresBinaries(Path.of("/usr/lib/postgresql/15/bin"), 15);
    private static final PostgresBinaries NEW = new PostgresBinaries(Path.of("/usr/lib/postgresql/17/bin"), 17);

    @Test
    void aNewClusterTakesTheNewest() {
        assertThat(PostgresBinaries.choose(List.of(FIFTEEN, NEW, OLD), Optional.empty(), DATA))
                .isEqualTo(NEW);
    }

    @Test
    void aClusterKeepsItsVersion() {
        assertThat(PostgresBinaries.choose(List.of(FIFTEEN, NEW), Optional.of(15), DATA))
                .isEqualTo(FIFTEEN);
    }

    @Test
    void aMissingVersionIsReportedWithItsPackage() {
        assertThatThrownBy(() -> PostgresBinaries.choose(List.of(FIFTEEN), Optional.of(18), DATA))
                .isInstanceOf(PostgresException.class)
                .hasMessageContaining("created by PostgreSQL 18")
                .hasMessageContaining("apt-get install postgresql-18");
        assertThatThrownBy(() -> PostgresBinaries.choose(List.of(OLD), Optional.empty(), DATA))
                .isInstanceOf(PostgresException.class)
                .hasMessageContaining("apt-get install postgresql,")
                .hasMessageContaining("--postgres-url");
    }

    @Test
    void afterADistributionUpgradeTheStepsAreNamed() {
        assertThatThrownBy(() -> PostgresBinaries.choose(List.of(NEW), Optional.of(15), DATA))
                .hasMessageContaining("'deb $(REPO_URI) bookworm main'")
                .hasMessageNotContaining("://")
                .hasMessageEndingWith(
                        "apt-get install postgresql-15\n  vt admin upgrade-postgres --data-dir /var/lib/vt");
    }
}
