package dev.vt.eventlog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The analysis of a write statement, which determines whether it may be reordered or combined with others. A statement
 * that is not recognized keeps its position and is sent alone. Not thread-safe.
 */
final class WriteStatement {
    /**
     * The allowed numbers of rows per statement, in descending order. There are few, so that each statement stays
     * prepared.
     */
    static final List<Integer> SIZES = List.of(64, 8, 1);

    private static final List<Integer> ONE = List.of(1);

    /** The limit of the cache of statements by column types, which is well above what a view needs. */
    private static final int MAX_CACHED_STATEMENTS = 100;

    private static final Pattern TARGET =
            Pattern.compile("(?s)\\s*(?i:INSERT INTO|UPDATE|DELETE FROM)\\s+(?!(?i:ONLY)\\b)([a-z][a-z0-9_]*)\\s(.*)");
    private static final Pattern OTHER_TABLES =
            Pattern.compile("(?i)\\b(?:SELECT|FROM|USING|JOIN|WITH|TABLE|RETURNING)\\b|;");
    private static final Pattern ROW = Pattern.compile(
            "(?is)(\\s*INSERT INTO\\s+\\w+\\s+(?:\\([^()?]*\\)\\s*)?)VALUES\\s*"
                    + "(\\(\\s*\\?(?:\\s*,\\s*\\?)*\\s*\\))(\\s*(?:ON CONFLICT\\s*(?:\\([^()?]*\\)\\s*)?DO NOTHING\\s*)?)");

    private static final Pattern NAME = Pattern.compile("(?<!:):([a-z_][a-z0-9_]*)");

    private final String sql;
    private final List<String> names;
    private final @Nullable String table;
    private final @Nullable Matcher row;
    private final Map<Integer, String> texts = new HashMap<>();
    private final Map<List<String>, String> columnTexts = new HashMap<>();

    /** @param written with a question mark for each argument, or with {@code :names} */
    WriteStatement(String written) {
        this.names = NAME.matcher(written).results().map(name -> name.group(1)).toList();
        this.sql = NAME.matcher(written).replaceAll("?");
        Matcher target = TARGET.matcher(sql);
        this.table = target.matches() && !OTHER_TABLES.matcher(target.group(2)).find() ? target.group(1) : null;
        Matcher inserted = ROW.matcher(sql);
        this.row = inserted.matches() ? inserted : null;
    }

    String sql() {
        return sql;
    }

    /** Returns the parameter names in order; empty if the parameters are positional. */
    List<String> names() {
        return names;
    }

    /**
     * Returns the only table that the statement reads and writes; null if there may be others. Writes to different
     * tables are independent.
     */
    @Nullable
    String table() {
        return table;
    }

    /**
     * Returns the allowed numbers of rows per statement. Rows can be combined only for an insert of plain arguments: it
     * reads no rows, and on a key conflict the first row wins within a statement too.
     */
    List<Integer> sizes() {
        return row == null ? ONE : SIZES;
    }

    /** @param rows one of {@link #sizes} */
    String of(int rows) {
        Matcher parts = row;
        if (rows == 1 || parts == null) {
            return sql;
        }
        return texts.computeIfAbsent(rows, n -> {
            String marks = parts.group(2);
            return parts.group(1) + "VALUES " + marks + (", " + marks).repeat(n - 1) + parts.group(3);
        });
    }

    /**
     * Returns an insert of any number of rows, with one array per column. Rows are inserted in order.
     *
     * @param types the element types, as {@link WriteColumns} names them; empty for a column that is null in every row
     */
    String ofColumns(List<String> types) {
        Matcher parts = row;
        if (parts == null) {
            throw new IllegalStateException("not an insert of plain arguments: " + sql);
        }
        if (columnTexts.size() >= MAX_CACHED_STATEMENTS) {
            columnTexts.clear();
        }
        return columnTexts.computeIfAbsent(types, columns -> {
            List<String> selected = new ArrayList<>();
            List<String> arrays = new ArrayList<>();
            List<String> names = new ArrayList<>();
            for (String type : columns) {
                if (type.isEmpty()) {
                    selected.add("NULL");
                } else {
                    names.add("c" + names.size());
                    selected.add(names.getLast());
                    arrays.add("?::" + type + "[]");
                }
            }
            return parts.group(1) + "SELECT " + String.join(", ", selected) + " FROM unnest("
                    + String.join(", ", arrays) + ") AS given (" + String.join(", ", names) + ")" + parts.group(3);
        });
    }
}
