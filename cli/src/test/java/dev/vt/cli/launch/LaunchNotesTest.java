package dev.vt.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.manifest.ManifestResult;
import dev.vt.manifest.Manifests;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LaunchNotesTest {
    @ParameterizedTest
    @CsvSource({"2,2,it fits", "1,3,it does not fit into the nodes' 3Gi", "8,1,one node must have 2Gi", "0,0,unknown"})
    void theMemoryOfAllReplicasIsComparedWithTheNodes(int nodes, long gibibytes, String expected) {
        ManifestResult.Valid read = (ManifestResult.Valid)
                Manifests.read("schema_version = 'v1'\n[processes.web]\nresources.memory = '2Gi'\nscaling.min = 2"
                        .getBytes(StandardCharsets.UTF_8));

        assertThat(LaunchNotes.fit(
                        read.manifest().effective("prod").processes().values(),
                        Collections.nCopies(nodes, gibibytes << 30)))
                .contains(expected);
    }
}
