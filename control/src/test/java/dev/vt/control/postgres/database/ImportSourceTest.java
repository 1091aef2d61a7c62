package dev.vt.control.postgres.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.kernel.ProblemException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImportSourceTest {
    @Test
    void urlsOfProvidersAreParsed() {
        assertThat(ImportSource.parse("postgres://u:p%40ss+w@db.example.com:6543/shop?sslmode=require\n"))
                .isEqualTo(new ImportSource("db.example.com", 6543, "u", "p@ss+w", "shop", "require"));
        assertThat(ImportSource.parse("postgresql://u:a@b:c@[fd00::1]"))
                .isEqualTo(new ImportSource("fd00::1", 5432, "u", "a@b:c", "u", "prefer"));
        assertThat(ImportSource.parse("postgres://u@my_db/"))
                .isEqualTo(new ImportSource("my_db", 5432, "u", "", "u", "prefer"));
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
                "host=h password=hunter2"
            })
    void aRefusalDoesNotQuoteTheUrl(String url) {
        assertThatThrownBy(() -> ImportSource.parse(url))
                .isInstanceOf(ProblemException.class)
                .hasMessageNotContaining("hunter2")
                .hasNoCause();
    }
}
