package dev.vt.control.postgres.api;

import static java.util.Objects.requireNonNull;

import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.postgres.database.ImportSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The body of a request to import a database. */
record ImportRequest(
        @Doc("postgres://USER:PASSWORD@HOST:PORT/DATABASE. It is stored encrypted until the import ends.")
        @Text(max = 2000)
        @Nullable
        String url,

        @Doc("Instead of url: the suffix of a dump that an exec session has stored as $PGDATA/../upload-SUFFIX.")
        @Text(pattern = "^[a-z0-9]{1,64}$")
        @Nullable
        String upload,

        @Doc("The only schemas to import.") @OmitEmpty @Size(max = 50)
        List<@Text(min = 1, max = 63) String> schemas,

        @Doc("The schemas to leave out.") @OmitEmpty @Size(max = 50)
        List<@Text(min = 1, max = 63) String> excludeSchemas) {
    ImportSource source() {
        new Checks()
                .that((url == null) != (upload == null), "/url", "or upload is required, but not both")
                .done();
        return (url == null ? ImportSource.uploaded(requireNonNull(upload)) : ImportSource.parse(url))
                .selecting(schemas, excludeSchemas);
    }

    @Override
    public String toString() {
        return "ImportRequest[redacted]";
    }
}
