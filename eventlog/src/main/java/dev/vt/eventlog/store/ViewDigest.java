package dev.vt.eventlog.store;

import dev.vt.eventlog.Projection.ViewTable;
import dev.vt.kernel.CanonicalJson;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.Set;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.result.ResultIterator;

/** Computes the SHA-256 of a table's rows in key order, each in RFC 8785 form followed by a newline. */
final class ViewDigest {
    private static final int FETCH = 1000;
    private static final String EMPTY =
            HexFormat.of().formatHex(Digests.newSha256().digest());

    private ViewDigest() {}

    /** Like {@link #of}, but does not query tables that have no pages. Valid until the transaction's next write. */
    static Function<ViewTable, String> ofTablesIn(Handle tx, String schema) {
        Set<String> empty =
                tx.createQuery("""
                        WITH tables AS MATERIALIZED (
                            SELECT oid, relname FROM pg_class
                            WHERE relnamespace = (SELECT to_regnamespace(?)) AND relkind = 'r' AND NOT relhassubclass)
                        SELECT relname FROM tables WHERE pg_relation_size(oid) = 0""").bind(0, schema).mapTo(String.class).set();
        return table -> empty.contains(table.name()) ? EMPTY : of(tx, schema, table);
    }

    static String of(Handle tx, String schema, ViewTable table) {
        MessageDigest digest = Digests.newSha256();
        try (ResultIterator<String> rows = tx.createQuery("SELECT row_to_json(t)::text FROM " + schema + "."
                        + table.name() + " AS t ORDER BY " + String.join(", ", table.keyColumns()))
                .setFetchSize(FETCH)
                .mapTo(String.class)
                .iterator()) {
            for (Iterator<String> it = rows; it.hasNext(); ) {
                digest.update(CanonicalJson.bytes(Json.parse(it.next())));
                digest.update("\n".getBytes(StandardCharsets.UTF_8));
            }
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
