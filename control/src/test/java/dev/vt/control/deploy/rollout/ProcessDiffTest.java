package dev.vt.control.deploy.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.kernel.Json;
import dev.vt.manifest.Manifest;
import dev.vt.manifest.ManifestResult;
import dev.vt.manifest.Manifests;
import dev.vt.manifest.ProcessSpec;
import org.junit.jupiter.api.Test;

/** The text is part of the plan hash, on which servers of different versions must agree. */
class ProcessDiffTest {
    private static final String BASE = "resources.memory = '256Mi'\nvars = { A = '1', B = '1' }\n";

    @Test
    void changesKeepTheirReleasedNamesAndOrder() {
        ProcessSpec from = process(BASE + "schedule = '@daily'\nschedule_timeout_seconds = 60");
        ProcessSpec to = process("""
                command = ['a']
                args = []
                workdir = '/srv'
                user = 'app'
                vars = { B = '2', C = '1' }
                prestart = ['b']
                resources = { memory = '1Gi', cpu = 0.5, disk = '8Gi' }
                scaling.min = 2
                restart.policy = 'never'
                ports = [{ internal = 80 }]
                health.port = 80
                secrets = { required = true, env = true, files = true }
                stop.signal = 'INT'
                placement.spread_by = 'rack'
                deploy.max_surge = 2
                """);

        assertThat(ProcessDiff.of(from, to))
                .isEqualTo("memory 256Mi -> 1Gi, cpu 1 -> 0.5, disk 4Gi -> 8Gi, command, args, schedule, workdir, user,"
                        + " prestart, vars -A ~B +C, ports, health, restart, stop, secrets, secrets.env, secrets.files,"
                        + " schedule timeout, scaling, placement, rollout");
    }

    @Test
    void anExplicitDefaultIsNoChange() {
        String scheduled = BASE + "schedule = '@daily'\n";
        String defaults = "schedule_timeout_seconds = 3600\nsecrets = { env = false, files = false }\n"
                + "deploy.max_surge = 1\nstop.signal = 'TERM'\nprestart_timeout_seconds = 5";

        assertThat(ProcessDiff.of(process(scheduled), process(scheduled + defaults)))
                .isEmpty();
    }

    @Test
    void inheritedSettingsAreCompared() {
        String shared = "[env]\nuser = 'app'\nprestart = ['a']\nvars.C = '1'\n[deploy]\nmax_surge = 2";

        assertThat(ProcessDiff.of(process(BASE), process(BASE + shared))).isEqualTo("user, prestart, vars +C, rollout");
        assertThat(ProcessDiff.of(process(BASE), process(BASE + "[deploy]\nrelease_command = ['a']")))
                .isEmpty();
    }

    @Test
    void aStoredManifestEqualsTheParsedOne() {
        Manifest parsed = manifest(BASE + "ports = [{ internal = 80 }]\nhealth.port = 80\nstop.grace_seconds = 5");
        Manifest stored = Manifest.ofNormalized(Json.parse(Json.bytes(parsed.normalized())));

        assertThat(ProcessDiff.of(web(stored), web(parsed))).isEmpty();
    }

    private static ProcessSpec process(String keys) {
        return web(manifest(keys));
    }

    private static Manifest manifest(String keys) {
        byte[] toml = ("schema_version = 'v1'\n[processes.web]\n" + keys).getBytes(UTF_8);
        return ((ManifestResult.Valid) Manifests.read(toml)).manifest();
    }

    private static ProcessSpec web(Manifest manifest) {
        return manifest.effective("prod").process("web").orElseThrow();
    }
}
