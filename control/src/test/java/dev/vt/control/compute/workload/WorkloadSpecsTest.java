package dev.vt.control.compute.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.api.node.WorkloadSpec.Startup;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import dev.vt.manifest.EffectiveManifest;
import dev.vt.manifest.Manifest;
import dev.vt.manifest.ManifestResult;
import dev.vt.manifest.Manifests;
import dev.vt.manifest.ProcessSpec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WorkloadSpecsTest {
    private static final String WEB = """
            schema_version = "v1"
            [processes.web]
            resources.memory = "256Mi"
            ports = [{ internal = 9090 }, { internal = 8080 }, { internal = 9500 }]
            """;
    private static final String ROUTE =
            "[[routes]]\nhostname = 'a.example.com'\nkind = 'http'\nprocess = 'web'\nport = 9500\n";

    /** An agent refuses a running instance whose hash changes. */
    @Test
    void theHashIsTheOneThatEarlierVersionsComputed() {
        String released = "sha256:65dde1cf9cdcde55bb3057b6299ee01774ae7b8a19a8a9881fcaecd2e3bc5dc6";
        assertThat(spec(manifest("")).specHash()).isEqualTo(released);
        assertThat(spec(manifest("stop.signal = 'TERM'")).specHash()).isEqualTo(released);
        assertThat(spec(manifest("")).specVersion()).isEqualTo(WorkloadSpec.V1);
    }

    @Test
    void thePullPolicyReachesTheAgentWithoutChangingTheReleasedHash() {
        WorkloadSpec spec = spec(manifest("[image]\npull_policy = 'always'"));
        assertThat(spec.image().pullAlways()).isTrue();
        assertThat(Json.convert(Json.toTree(spec), WorkloadSpec.class)).isEqualTo(spec);
        assertThat(spec.specVersion()).isEqualTo(WorkloadSpec.V1);
        ObjectNode released = (ObjectNode) Json.toTree(spec);
        released.remove(List.of("spec_hash", "startup"));
        released.withObjectProperty("image").remove("pull_always");
        assertThat(spec.specHash()).isEqualTo(Digests.ofJson(released));
        assertThat(Json.toTree(spec(manifest(""))).path("image").has("pull_always"))
                .isFalse();
    }

    @Test
    void portIsTheRoutedOneThenTheCheckedOneThenTheFirst() {
        assertThat(spec(manifest("")).startup()).isEqualTo(new Startup(120, 9090, true));
        assertThat(spec(manifest("health.port = 8080")).startup()).isEqualTo(new Startup(120, 8080, false));
        assertThat(spec(manifest("health.port = 8080\n" + ROUTE)).startup()).isEqualTo(new Startup(120, 9500, false));
    }

    @Test
    void aReleaseStoredByAnEarlierVersionDoesNotWaitForItsPorts() {
        ObjectNode stored = manifest("").normalized().deepCopy();
        stored.withObject("/processes/web").remove("first_port");
        assertThat(spec(Manifest.ofNormalized(stored)).startup()).isEqualTo(new Startup(120, 8080, false));
    }

    @Test
    void filesHeadersAndSelectedSecretsNeedAnAgentThatKnowsThem() {
        WorkloadSpec files = spec(manifest("files = [{ path = '/etc/a', content = 'b' }]"));
        WorkloadSpec headers =
                spec(manifest("health = { port = 8080, type = 'http', path = '/', headers = { Host = 'a' } }"));
        WorkloadSpec secrets = spec(manifest("secrets.only = ['A', 'B=C']"));

        assertThat(List.of(files, headers, secrets))
                .extracting(WorkloadSpec::specVersion)
                .containsOnly(WorkloadSpec.V3);
        assertThat(files.process().files()).containsExactly(new WorkloadSpec.File("/etc/a", "b", false));
        assertThat(headers.health()).extracting(WorkloadSpec.Health::headers).isEqualTo(Map.of("Host", "a"));
        assertThat(secrets.secrets()).extracting(WorkloadSpec.Secrets::only).isEqualTo(Map.of("A", "A", "B", "C"));
    }

    @Test
    void anHttpCheckGetsTheHostnameOfTheRouteToItsPort() {
        String route = "[[routes]]\nkind = 'http'\nhostname = 'shop.example.com'\nprocess = 'web'\nport = 8080\n";

        assertThat(spec(manifest("health = { port = 8080, type = 'http', path = '/' }\n" + route))
                        .startup())
                .isEqualTo(new Startup(120, 8080, false, "shop.example.com"));
        assertThat(spec(manifest("health = { port = 8080, type = 'http', path = '/' }\n" + route.replace("shop", "*")))
                        .startup())
                .isEqualTo(new Startup(120, 8080, false, "vt-health.example.com"));
    }

    @Test
    void aCommandCheckNeedsNoPortButAnAgentThatKnowsIt() {
        WorkloadSpec spec = spec(manifest("health = { type = 'command', command = ['pg_isready'] }"));

        assertThat(spec.specVersion()).isEqualTo(WorkloadSpec.V3);
        assertThat(spec.health())
                .isEqualTo(
                        new WorkloadSpec.Health("command", 0, null, 10, 2, 10, 1, 3, Map.of(), List.of("pg_isready")));
    }

    @Test
    void argumentsAndSecretDeliveryNeedAnAgentThatKnowsThem() {
        for (String line : List.of("args = ['a']", "secrets.env = true", "secrets.files = true")) {
            assertThat(spec(manifest(line)).specVersion()).as(line).isEqualTo(WorkloadSpec.V2);
        }
        WorkloadSpec spec = spec(manifest("args = ['a']\nsecrets.env = true\nstop.signal = 'TERM'"));
        assertThat(spec.process().args()).containsExactly("a");
        assertThat(spec.secrets()).isEqualTo(new WorkloadSpec.Secrets(false, "secver_1", true, false, null));
        assertThat(spec.lifecycle().stopSignalExplicit()).isTrue();
        assertThat(Json.convert(Json.toTree(spec), WorkloadSpec.class)).isEqualTo(spec);
    }

    private static Manifest manifest(String more) {
        return ((ManifestResult.Valid) Manifests.read((WEB + more).getBytes(StandardCharsets.UTF_8))).manifest();
    }

    private static WorkloadSpec spec(Manifest manifest) {
        EffectiveManifest effective = manifest.effective("prod");
        ProcessSpec process = effective.process("web").orElseThrow();
        return WorkloadSpecs.of(
                new WorkloadSpecs.Allocated(
                        "org_1",
                        "app_1",
                        "env_1",
                        "web",
                        "inst_1",
                        "rel_1",
                        null,
                        "secver_1",
                        "sha256:g",
                        "fd00::1",
                        "fd00::53",
                        "a.internal",
                        "qemu",
                        "amd64",
                        List.of()),
                new EffectiveProcess.Found(
                        process,
                        "registry.test/web:v1",
                        "sha256:" + "0".repeat(64),
                        List.of(),
                        manifest.hash(),
                        ProcessPorts.of(manifest, effective, process)));
    }
}
