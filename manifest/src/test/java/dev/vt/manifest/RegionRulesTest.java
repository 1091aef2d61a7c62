package dev.vt.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RegionRulesTest {
    private static final String WEB =
            "schema_version = \"v1\"\n[processes.web]\nresources.memory = \"64Mi\"\nports = [{ internal = 80 }]\n";
    private static final String MOUNT =
            "mounts = [{ volume = \"data\", path = \"/data\" }]\n[[volumes]]\nname = \"data\"\nsize = \"1Gi\"\n";

    private static ManifestResult read(String process) {
        return Manifests.read((WEB + process).getBytes(StandardCharsets.UTF_8));
    }

    private static List<String> messages(String process) {
        return ((ManifestResult.Invalid) read(process))
                .errors().stream().map(Finding::message).toList();
    }

    private static Manifest valid(String process) {
        return ((ManifestResult.Valid) read(process)).manifest();
    }

    @Test
    void theCountsAreTheMinimumAndAnEnvironmentRemovesARegionWithZero() {
        Manifest manifest =
                valid("regions = { fra = 2, iad = 1 }\n[environments.staging.processes.web]\nregions = { iad = 0 }\n");
        ProcessSpec prod = manifest.effective("prod").process("web").orElseThrow();
        ProcessSpec staging = manifest.effective("staging").process("web").orElseThrow();

        assertThat(prod.scaling().min()).isEqualTo(3);
        assertThat(prod.regions().shares(4)).isEqualTo(Map.of("fra", 3, "iad", 1));
        assertThat(staging.regions().counts()).isEqualTo(Map.of("fra", 2));
        assertThat(staging.settings().groupDocument()).isEqualTo(prod.settings().groupDocument());
    }

    @Test
    void aPreviewRunsOneReplicaInTheLargestRegion() {
        Manifest preview = new PreviewManifest("pr-1", "pr-1.example.com", 0)
                .derive(valid("regions = { fra = 1, iad = 2 }\nfallback = [\"fra\"]\n"))
                .orElseThrow()
                .manifest();

        assertThat(preview.effective("pr-1")
                        .process("web")
                        .orElseThrow()
                        .regions()
                        .describe(1))
                .isEqualTo("1 in iad");
    }

    @Test
    void contradictionsAreRefused() {
        assertThat(messages("regions = { fra = 0 }")).singleElement().asString().contains("at least one region");
        assertThat(messages("regions = { fra = 3 }\nscaling.max = 2"))
                .singleElement()
                .asString()
                .contains("scaling.max");
        assertThat(messages("regions = { fra = 1 }\nscaling.min = 2"))
                .singleElement()
                .asString()
                .contains("scaling.min");
        assertThat(messages("fallback = [\"iad\"]")).singleElement().asString().contains("needs regions");
        assertThat(messages("regions = { fra = 1 }\nfallback = [\"iad\", \"iad\"]"))
                .singleElement()
                .asString()
                .contains("twice");
        assertThat(messages("regions = { fra = 1, iad = 1 }\n" + MOUNT))
                .singleElement()
                .asString()
                .contains("one replica");
        assertThat(messages("regions = { fra = 1 }\nfallback = [\"iad\"]\n" + MOUNT))
                .singleElement()
                .asString()
                .contains("no fallback");
    }
}
