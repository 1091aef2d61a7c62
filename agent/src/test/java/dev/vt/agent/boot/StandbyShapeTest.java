package dev.vt.agent.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandbyShapeTest {
    @Test
    void onlyMemoryIsRequired() {
        assertThat(StandbyShape.parse("memory=256Mi"))
                .isEqualTo(new StandbyShape(1, "qemu", Optional.empty(), 1, 256L << 20));
        assertThat(StandbyShape.parse("count=3,vcpus=2,kernel=vtk-1,driver=sim,memory=1Gi"))
                .isEqualTo(new StandbyShape(3, "sim", Optional.of("vtk-1"), 2, 1L << 30));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "count=2|requires memory",
                "memory=32Mi|requires memory",
                "memory=2Gi|requires memory",
                "memory=256M|requires memory",
                "memory=256Mi,count=0|requires count",
                "memory=256Mi,count=65|requires count",
                "memory=256Mi,vcpus=x|requires vcpus",
                "memory=256Mi,memory=1Gi|sets memory twice",
                "memory=256Mi,|must be KEY=VALUE",
                "memory=256Mi,cpu=1|count, driver, kernel, memory, vcpus"
            })
    void anInvalidShapeIsRefusedWithItsCause(String text, String problem) {
        assertThatThrownBy(() -> StandbyShape.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(problem);
    }
}
