package dev.vt.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AutoscalingRulesTest {
    private static ManifestResult read(String scaling) {
        return Manifests.read("""
                schema_version = "v1"
                [processes.worker]
                resources.memory = "64Mi"
                scaling = { %s }
                """.formatted(scaling).getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "target_cpu_percent = 70 | set scaling.max",
                "target_cpu_percent = 70, min = 0, max = 3 | at least 1",
                "target_requests = 5, max = 3 | without ports",
                "down_after_seconds = 60 | applies only with"
            })
    void aSettingThatCouldNotWorkIsRefused(String scaling, String message) {
        assertThat(((ManifestResult.Invalid) read(scaling)).errors())
                .singleElement()
                .extracting(Finding::message)
                .asString()
                .contains(message);
    }

    @Test
    void theTargetReachesTheProcess() {
        Manifest manifest = ((ManifestResult.Valid) read("target_cpu_percent = 70, max = 100")).manifest();

        assertThat(manifest.effective("prod").process("worker").orElseThrow().scaling())
                .isEqualTo(new ProcessSpec.Scaling(1, 100, null, 70, null));
    }
}
