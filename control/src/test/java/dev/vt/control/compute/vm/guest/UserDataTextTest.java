package dev.vt.control.compute.vm.guest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UserDataTextTest {
    @Test
    void filesFromWindowsReachTheGuestAsOnLinux() {
        String script = UserDataText.normalized("\uFEFF\r\n#!/bin/sh\r\necho hi\r\n");
        assertThat(UserDataText.problem(script)).isEmpty();
        assertThat(UserDataText.withoutLeadingBlankLines(script)).isEqualTo("#!/bin/sh\necho hi\n");
    }

    @Test
    void theFormatsOfCloudInitAreAccepted() {
        assertThat(List.of(
                        "#cloud-config",
                        "#cloud-config\n---\nssh_pwauth: yes\nkey: !!binary aGk=\n",
                        "#cloud-config\n{\"hostname\": \"db\"}",
                        "#cloud-config-archive\n- content: x\n",
                        "## template: jinja\n#cloud-config\nhostname: {{ v1.local_hostname }}\n",
                        "Content-Type: multipart/mixed; boundary=x\n"))
                .allSatisfy(text -> assertThat(UserDataText.problem(text)).isEmpty());
    }

    @Test
    void mistakesAreNamedWithoutQuotingTheText() {
        Map.of(
                        "password: hunter2\n",
                        "must start with a line",
                        "# cloud-config\npassword: hunter2\n",
                        "must start with a line",
                        "#cloud-config\nusers:\n\t- password: hunter2\n",
                        "not valid YAML in line 3",
                        "#cloud-config\n- hunter2\n",
                        "KEY: VALUE",
                        "#cloud-config\na: hunter2\n---\nb: 2\n",
                        "remove the --- in line 3",
                        "#!/bin/sh\nhunter2\0",
                        "not compressed or binary",
                        "#!/bin/sh\nhunter2" + "é".repeat(32 << 10),
                        "has 65553 bytes")
                .forEach((text, cause) -> assertThat(UserDataText.problem(text).orElseThrow())
                        .contains(cause)
                        .doesNotContain("hunter2"));
    }
}
