package dev.vt.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretReferencesTest {
    private static final String WEB = "schema_version = 'v1'\n[processes.web]\nresources.memory = '128Mi'\n";
    private static final String ON = WEB + "substitute_secrets = true\n";

    private static ProcessSpec web(String manifest) {
        return Fixtures.valid(manifest).effective("prod").process("web").orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "command = ['a', '${secret:A}']",
                "args = ['${B}${secret:A}${SECRET:-x}']",
                "prestart = ['${secret:A}']",
                "vars.URL = 'redis://u:${secret:A}@cache'",
                "files = [{ path = '/a', content = '${secret:A}' }]",
                "health = { type = 'command', command = ['${secret:A}'] }",
                "[environments.prod.env.vars]\nX = '${secret:A}'"
            })
    void aProcessRefersOnlyOnRequestAndOnlyToSecretsThatItReceives(String setting) {
        assertThat(web(ON + "secrets.only = ['A=KEY']\n" + setting).secretReferences())
                .containsExactly("A");
        assertThat(Fixtures.errors(ON + "secrets.only = ['KEY=A']\n" + setting))
                .singleElement()
                .matches(error -> error.message().contains("does not receive A"));
        assertThat(web(WEB + setting).secretReferences()).isEmpty();
        assertThat(((ManifestResult.Valid) Manifests.read((WEB + setting).getBytes(UTF_8))).warnings())
                .extracting(Finding::code)
                .contains(FindingCode.W_SECRET_REFERENCE);
        assertThat(web(ON + setting).settings().groupDocument())
                .isNotEqualTo(web(WEB + setting).settings().groupDocument());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "args = ['${secret:A']",
                "args = ['${secret: A}']",
                "args = ['${secrets.A}']",
                "args = ['${SECRET:A}']",
                "args = ['{secret:A}']",
                "secrets.only = []\n[deploy]\nrelease_command = ['${secret:A}']",
                "ports = [{ internal = 80 }]\nhealth = { type = 'http', port = 80, path = '/${secret:A}' }"
            })
    void aReferenceThatWouldNotBeReplacedIsRefused(String setting) {
        assertThat(Fixtures.errors(ON + setting)).extracting(Finding::code).containsExactly(FindingCode.E_VALUE);
    }
}
