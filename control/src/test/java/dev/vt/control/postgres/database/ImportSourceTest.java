package dev.vt.control.postgres.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.kernel.ProblemException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImportSourceTest {
    @Test
    void urlsOfProvidersAreParsed() {
        assertThat(ImportSource.parse("postgres://u:p%40ss+w@db.example.com:6543/shop?sslmode=require\n"))
                .isEqualTo(server("db.example.com", 6543, "u", "p@ss+w", "shop", "require"));
        assertThat(ImportSource.parse("postgresql://u:a@b:c@[fd00::1]"))
                .isEqualTo(server("fd00::1", 5432, "u", "a@b:c", "u", "prefer"));
        assertThat(ImportSource.parse("postgres://u@my_db/")).isEqualTo(server("my_db", 5432, "u", "", "u", "prefer"));
    }

    private static ImportSource server(String host, int port, String user, String password, String name, String ssl) {
        return new ImportSource(host, port, user, password, name, ssl, "", "", "", List.of(), List.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"URL", "psql 'URL'", "DATABASE_URL=\"URL&pgbouncer=true\"\r\n"})
    void theUrlOfNeonIsAcceptedAsItsDashboardShowsIt(String form) {
        String url = "postgresql://u:p@ep-1.example.com/neondb?sslmode=require&channel_binding=require"
                + "&options=endpoint%3Dep-1";
        assertThat(ImportSource.parse(form.replace("URL=", "X=").replace("URL", url))
                        .variables())
                .containsEntry("SOURCE_DATABASE", "neondb")
                .containsEntry("SOURCE_SSLMODE", "require")
                .containsEntry("SOURCE_CHANNEL_BINDING", "require")
                .containsEntry("SOURCE_OPTIONS", "endpoint=ep-1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mysql://u:hunter2@h/d",
                "postgres://u:hunter2%zz@h/d",
                "postgres://u:hunter2%00@h/d",
                "postgres://u:hunter2@h:99999/d",
                "postgres://u:hunter2@h/d?sslmode=verify-full",
                "postgres://u:hunter2@/d?host=/tmp",
                "postgres://u@h/d?sslmode=require&passfile=hunter2",
                "host=h password=hunter2"
            })
    void aRefusalDoesNotQuoteTheUrl(String url) {
        assertThatThrownBy(() -> ImportSource.parse(url))
                .isInstanceOf(ProblemException.class)
                .hasMessageNotContaining("hunter2")
                .hasNoCause();
    }
}
