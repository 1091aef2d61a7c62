package dev.vt.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.kernel.SharedVolumes;
import dev.vt.manifest.ProcessSpec.Bind;
import dev.vt.manifest.ProcessSpec.Mount;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MountsTest {
    private static ManifestResult read(String mounts, String more) {
        return Manifests.read("""
    schema_version = "v1"
    volumes = [{ name = "s", size = "1Gi", shared = true }, { name = "a", size = "1Gi" }, { name = "b", size = "1Gi" }, { name = "c", size = "1Gi" }]
    env.user = "app"
    deploy.release_command = ["migrate"]
    [processes.worker]
    resources.memory = "64Mi"
    mounts = [%s]
    %s
    """.formatted(mounts, more).getBytes(StandardCharsets.UTF_8));
    }

    private static Manifest valid(String mounts, String more) {
        return ((ManifestResult.Valid) read(mounts, more)).manifest();
    }

    @Test
    void aSharedVolumeIsAttachedToAServerThatInheritsOnlyPlacement() {
        Manifest manifest = valid("{ volume = 's', path = '/s' }", "regions = { fra = 2 }");
        EffectiveManifest prod = manifest.effective("prod");
        ProcessSpec server = prod.process(SharedVolumes.SERVER).orElseThrow();

        assertThat(server.mounts()).containsExactly(new Mount("s", "/.vt/volumes/s", false));
        assertThat(server.user()).isNull();
        assertThat(server.usesSecret("ANY")).isFalse();
        assertThat(server.regions().ranked()).containsExactly("fra");
        assertThat(prod.process("worker").orElseThrow().scaling()).isEqualTo(new ProcessSpec.Scaling(2, 100));
        assertThat(prod.releaseCommand()).extracting(ReleaseCommand::process).isEqualTo("worker");
        assertThat(manifest.text()).contains("shared = true").doesNotContain(SharedVolumes.SERVER);
    }

    @Test
    void onlyNestedVolumesGetBindMounts() {
        ProcessSpec worker = valid(
                        "{ volume = 'a', path = '/a/b' }, { volume = 'b', path = '/a' }, { volume = 'c', path = '/ab' }",
                        "")
                .effective("prod")
                .process("worker")
                .orElseThrow();

        assertThat(worker.mounts()).extracting(Mount::path).containsExactly("/.vt/volumes/b", "/.vt/volumes/a", "/ab");
        assertThat(worker.binds()).extracting(Bind::path).containsExactly("/a", "/a/b");
    }

    @Test
    void aScheduledProcessMountsOnlySharedVolumes() {
        String schedule = "schedule = '0 * * * *'";
        assertThat(read("{ volume = 's', path = '/s' }", schedule)).isInstanceOf(ManifestResult.Valid.class);
        assertThat(read("{ volume = 'a', path = '/a' }", schedule)).isInstanceOf(ManifestResult.Invalid.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    { volume = "a", path = "/a", subpath = "../b" } | relative path
    { volume = "a", path = "/a", subpath = "/b" } | relative path
    { volume = "a", path = "/a", file = true } | needs subpath
    { volume = "a", path = "/.vt/volumes/s" } | below /.vt
    { volume = "s", path = "/s" }, { volume = "a", path = "/a" }, { volume = "b", path = "/b" }, { volume = "c", path = "/c" } | at most 2 private
    """)
    void invalidMountsAreRefused(String mounts, String message) {
        assertThat(((ManifestResult.Invalid) read(mounts, "")).errors())
                .singleElement()
                .satisfies(error -> assertThat(error.message()).contains(message));
    }
}
