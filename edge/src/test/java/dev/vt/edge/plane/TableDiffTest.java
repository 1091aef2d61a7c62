package dev.vt.edge.plane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.edge.EdgeTable;
import dev.vt.edge.table.Tables;
import org.junit.jupiter.api.Test;

class TableDiffTest {
    @Test
    void routesAreNamedOnceSortedWithWhatDiffers() {
        EdgeTable applied = Tables.revision(1)
                .tcp("rt_a", 1001, 1)
                .tcp("rt_b", 1002, 1)
                .tcp("rt_c", 1003, 1)
                .build();
        EdgeTable desired = Tables.revision(2)
                .tcp("rt_d", 1003, 1)
                .tcp("rt_c", 1003, 1)
                .tcp("rt_a", 1004, 2)
                .build();
        assertThat(TableDiff.of(applied, desired)).containsExactly("~ rt_a backends listen_port", "- rt_b", "+ rt_d");
        assertThat(TableDiff.of(applied, applied)).isEmpty();
    }
}
