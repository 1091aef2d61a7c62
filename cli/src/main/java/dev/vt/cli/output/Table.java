package dev.vt.cli.output;

import dev.vt.cli.core.Session;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** A text table with upper-case headings, two spaces between columns and no borders. */
public final class Table {
    private static final int MIN_COLUMN_WIDTH = 8;

    private final List<List<String>> rows = new ArrayList<>();

    public Table(String... headings) {
        rows.add(Arrays.asList(headings));
    }

    public Table(List<String> headings) {
        rows.add(List.copyOf(headings));
    }

    public Table row(List<String> cells) {
        rows.add(cells.stream()
                .map(cell -> cell.isEmpty() ? "-" : Text.safe(cell))
                .toList());
        return this;
    }

    public Table row(String... cells) {
        return row(Arrays.asList(cells));
    }

    /** Returns the table without the named column if all its cells are empty. */
    public Table withoutEmpty(String heading) {
        int column = rows.getFirst().indexOf(heading);
        if (rows.stream().skip(1).anyMatch(row -> !row.get(column).equals("-"))) {
            return this;
        }
        List<List<String>> rest = rows.stream()
                .map(row -> IntStream.range(0, row.size())
                        .filter(i -> i != column)
                        .mapToObj(row::get)
                        .toList())
                .toList();
        Table narrower = new Table(rest.getFirst());
        narrower.rows.addAll(rest.subList(1, rest.size()));
        return narrower;
    }

    /** Prints to stdout with names in place of IDs, except in the first column, which identifies the row. */
    public void print(Session session) {
        Table named = new Table(rows.getFirst());
        for (List<String> row : rows.subList(1, rows.size())) {
            named.row(IntStream.range(0, row.size())
                    .mapToObj(i -> i == 0 ? row.get(i) : session.labels().of(row.get(i)))
                    .toList());
        }
        named.print(session.out(), session.width());
    }

    /** @param width the terminal width; 0 disables truncation */
    public void print(PrintStream out, int width) {
        print(out, "", width);
    }

    /** @param margin the prefix of each row */
    public void print(PrintStream out, String margin, int width) {
        int[] widths = widths();
        if (width > 0) {
            narrow(widths, width - margin.length());
        }
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder(margin);
            for (int i = 0; i < widths.length; i++) {
                String cell = row.get(i);
                if (cell.length() > widths[i]) {
                    cell = cell.substring(0, widths[i] - 1) + "…";
                }
                line.append(i > 0 ? "  " : "").append(cell).append(" ".repeat(widths[i] - cell.length()));
            }
            out.println(line.toString().stripTrailing());
        }
    }

    private int[] widths() {
        int[] widths = new int[rows.getFirst().size()];
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        return widths;
    }

    /** Shrinks the widest column until the rows fit. Columns with IDs are never truncated, even if the rows wrap. */
    private void narrow(int[] widths, int width) {
        for (int over = Arrays.stream(widths).sum() + 2 * (widths.length - 1) - width; over > 0; over--) {
            int widest = -1;
            for (int i = 0; i < widths.length; i++) {
                if (widths[i] > MIN_COLUMN_WIDTH && !holdsIds(i) && (widest < 0 || widths[i] > widths[widest])) {
                    widest = i;
                }
            }
            if (widest < 0) {
                return;
            }
            widths[widest]--;
        }
    }

    private boolean holdsIds(int column) {
        return rows.stream().anyMatch(row -> row.get(column).matches("[a-z]{2,5}_[0-9a-hjkmnp-tv-z]{26}"));
    }
}
