package dev.vt.cli.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.cli.error.CliException;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoginTargetTest {
    @Test
    void aServerIsAUrlOrAHost() {
        assertThat(LoginTarget.url("VT.example.com")).hasToString("https://vt.example.com:8440");
        assertThat(LoginTarget.url("192.0.2.1:9000")).hasToString("https://192.0.2.1:9000");
        assertThat(LoginTarget.url("[fd00::1]")).hasToString("https://[fd00::1]:8440");
        assertThat(LoginTarget.url("https://vt.example.com/signin#code")).hasToString("https://vt.example.com");
    }

    @Test
    void anInvalidServerAddressIsRefused() {
        for (String text : List.of("", "ftp://host", "https://", "two words")) {
            assertThatThrownBy(() -> LoginTarget.url(text)).as(text).isInstanceOf(CliException.class);
        }
    }
}
