package dev.vt.overlay.filter;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Collects the sets, maps, counters and chains of one nftables table as text. */
final class NftText {
    private final StringBuilder out = new StringBuilder();

    /** Returns the statements that count a packet for a rule and drop it. */
    static String drop(Rule rule) {
        return "counter name " + rule.code() + " drop";
    }

    void set(String name, String type, Collection<String> elements) {
        collection("set " + name, List.of("type " + type), elements);
    }

    /** Adds a set of prefixes, which may overlap. */
    void prefixes(String name, String type, Collection<String> elements) {
        collection("set " + name, List.of("type " + type, "flags interval", "auto-merge"), elements);
    }

    void map(String name, String type, Collection<String> elements) {
        collection("map " + name, List.of("type " + type), elements);
    }

    void chain(String name, List<String> rules) {
        block("chain " + name, rules);
    }

    void block(String title, List<String> lines) {
        out.append('\t').append(title).append(" {\n");
        lines.forEach(line -> out.append("\t\t").append(line).append('\n'));
        out.append("\t}\n");
    }

    private void collection(String title, List<String> declaration, Collection<String> elements) {
        List<String> lines = new ArrayList<>(declaration);
        if (!elements.isEmpty()) {
            lines.add("elements = { " + String.join(", ", elements) + " }");
        }
        block(title, lines);
    }

    @Override
    public String toString() {
        return out.toString();
    }
}
