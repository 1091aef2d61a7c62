package dev.vt.cli.prompt;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jline.utils.WCWidth;

/** Reads command lines with Emacs-style editing, history and tab completion. Used by the prompt's thread only. */
final class LineEditor {
    private static final int MAX_HISTORY = 500;
    private static final int ESCAPE = 0x1b;

    private final PromptTerminal terminal;
    private final Function<String, List<String>> completer;
    private final List<String> history = new ArrayList<>();
    private final StringBuilder text = new StringBuilder();
    private String prompt = "";
    private int cursor;
    /** The screen row of the cursor, counted from the row of the prompt. */
    private int cursorRow;
    /** The index of the history entry that is shown; the size of the history for the new line. */
    private int recalled;
    /** The new line, while a history entry is shown. */
    private String draft = "";

    /** @param completer returns the candidates for the last word of the text before the cursor */
    LineEditor(PromptTerminal terminal, Function<String, List<String>> completer) {
        this.terminal = terminal;
        this.completer = completer;
    }

    /** Returns empty if the user presses Ctrl-D on an empty line. */
    Optional<String> readLine(String newPrompt) throws IOException {
        prompt = newPrompt;
        text.setLength(0);
        cursor = 0;
        cursorRow = 0;
        recalled = history.size();
        redraw();
        while (true) {
            String key = readKey();
            if (key.equals("^D") && text.isEmpty()) {
                leaveLine("");
                return Optional.empty();
            } else if (key.equals("^C")) {
                leaveLine("^C");
                return Optional.of("");
            } else if (key.equals("^M") || key.equals("^J")) {
                leaveLine("");
                return Optional.of(remember(text.toString()));
            } else if (key.codePointCount(0, key.length()) == 1) {
                insert(key);
            } else {
                edit(key);
                redraw();
            }
        }
    }

    /** Returns a printable character, a control key such as {@code ^A}, or an escape sequence such as {@code ^[[A}. */
    private String readKey() throws IOException {
        int first = terminal.nextCodePoint();
        if (first != ESCAPE) {
            return Character.isISOControl(first) ? "^" + (char) (first ^ 0x40) : Character.toString(first);
        }
        int next = terminal.nextCodePoint();
        StringBuilder sequence = new StringBuilder("^[").appendCodePoint(next);
        if (next == '[' || next == 'O') {
            do {
                next = terminal.nextCodePoint();
                sequence.appendCodePoint(next);
            } while (next < '@' && sequence.length() < 16);
        }
        return sequence.toString();
    }

    private void edit(String key) {
        switch (key) {
            case "^A", "^[[H" -> cursor = 0;
            case "^E", "^[[F" -> cursor = text.length();
            case "^B", "^[[D" -> cursor = previous();
            case "^F", "^[[C" -> cursor = next();
            case "^[b", "^[[1;5D" -> cursor = wordStart();
            case "^[f", "^[[1;5C" -> cursor = (text + " ").indexOf(' ', next());
            case "^P", "^[[A" -> recall(recalled - 1);
            case "^N", "^[[B" -> recall(recalled + 1);
            case "^H", "^?" -> delete(previous(), cursor);
            case "^D", "^[[3~" -> delete(cursor, next());
            case "^W" -> delete(wordStart(), cursor);
            case "^U" -> delete(0, cursor);
            case "^K" -> delete(cursor, text.length());
            case "^L" -> clearScreen();
            case "^I" -> complete();
            default -> {}
        }
    }

    void clearScreen() {
        terminal.out().print("\033[H\033[2J");
        cursorRow = 0;
    }

    private int previous() {
        return cursor == 0 ? 0 : text.offsetByCodePoints(cursor, -1);
    }

    private int next() {
        return cursor == text.length() ? cursor : text.offsetByCodePoints(cursor, 1);
    }

    private int wordStart() {
        return text.substring(0, cursor).stripTrailing().lastIndexOf(' ') + 1;
    }

    private void insert(String typed) {
        if (text.length() + typed.length() > PromptTerminal.MAX_LINE) {
            return;
        }
        text.insert(cursor, typed);
        cursor += typed.length();
        if (cursor == text.length() && width(prompt + text) / terminal.columns() == cursorRow) {
            terminal.out().print(typed);
        } else {
            redraw();
        }
    }

    private void delete(int from, int to) {
        text.delete(from, to);
        cursor = from;
    }

    private void recall(int index) {
        if (index < 0 || index > history.size()) {
            return;
        }
        if (recalled == history.size()) {
            draft = text.toString();
        }
        recalled = index;
        text.replace(0, text.length(), index == history.size() ? draft : history.get(index));
        cursor = text.length();
    }

    private String remember(String line) {
        if (!line.isBlank() && (history.isEmpty() || !history.getLast().equals(line))) {
            history.add(line);
        }
        if (history.size() > MAX_HISTORY) {
            history.removeFirst();
        }
        return line;
    }

    /** Inserts the common prefix of the candidates, or lists them if that adds nothing. */
    private void complete() {
        String before = text.substring(0, cursor);
        String word = before.substring(before.lastIndexOf(' ') + 1);
        List<String> candidates = completer.apply(before).stream()
                .filter(candidate -> candidate.startsWith(word))
                .filter(candidate -> candidate.chars().noneMatch(Character::isISOControl))
                .toList();
        String common = candidates.stream().reduce(LineEditor::commonPrefix).orElse(word);
        if (candidates.size() > 1 && common.equals(word)) {
            leaveLine("");
            terminal.out().println(String.join("  ", candidates));
        } else {
            insert(common.substring(word.length()) + (candidates.size() == 1 && !common.endsWith("=") ? " " : ""));
        }
    }

    private static String commonPrefix(String first, String second) {
        String prefix = first;
        while (!second.startsWith(prefix)) {
            prefix = prefix.substring(0, prefix.length() - 1);
        }
        return prefix;
    }

    /** Moves to the row below the line. */
    private void leaveLine(String suffix) {
        draw(text.length());
        terminal.out().println(suffix);
        cursorRow = 0;
    }

    private void redraw() {
        draw(cursor);
    }

    /** Draws the line, which may wrap, and puts the cursor at this index. */
    private void draw(int index) {
        int columns = terminal.columns();
        int end = width(prompt + text);
        int position = width(prompt + text.substring(0, index));
        // A terminal wraps only when the next character arrives, so a full last row needs an explicit newline.
        String wrap = end % columns == 0 ? "\n" : "";
        terminal.out()
                .print(move(cursorRow, 'A') + "\r\033[J\033[1;32m" + prompt + "\033[0m" + text + wrap
                        + move(end / columns - position / columns, 'A') + "\r" + move(position % columns, 'C'));
        cursorRow = position / columns;
    }

    private static String move(int count, char direction) {
        return count == 0 ? "" : "\033[" + count + direction;
    }

    private static int width(String shown) {
        return shown.codePoints().map(c -> Math.max(0, WCWidth.wcwidth(c))).sum();
    }
}
