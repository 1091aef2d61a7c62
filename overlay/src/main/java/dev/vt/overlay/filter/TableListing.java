package dev.vt.overlay.filter;

import dev.vt.runtime.host.HostCommand.CommandException;
import dev.vt.runtime.host.NetworkNamespace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An nftables table as the kernel has it, without what traffic changes: counter values and the elements of dynamic sets. nft does not
 * print rules as they were written, so a listing can be compared only with another listing.
 *
 * @param header the table's flags and comment
 * @param blocks the lines of each chain, set, map and counter, by a title such as {@code chain input}
 * @param elements the elements of each set and map that has any, by the same title
 */
record TableListing(List<String> header, Map<String, List<String>> blocks, Map<String, Set<String>> elements) {
    private static final String ELEMENTS = "elements = {";

    /**
     * @param table the family and name; a missing table has no blocks
     * @throws CommandException if nft fails for another reason
     */
    static TableListing read(NetworkNamespace namespace, String table) {
        try {
            return parse(namespace.run("nft", "--stateless", "list table " + table));
        } catch (CommandException e) {
            if (String.valueOf(e.getMessage()).contains("No such file or directory")) {
                return parse("");
            }
            throw e;
        }
    }

    private static TableListing parse(String text) {
        List<String> header = new ArrayList<>();
        Map<String, List<String>> blocks = new HashMap<>();
        List<String> current = header;
        for (String line : text.lines().filter(each -> each.startsWith("\t")).toList()) {
            if (!line.startsWith("\t\t") && line.endsWith(" {")) {
                current = new ArrayList<>();
                blocks.put(line.substring(1, line.length() - 2), current);
            } else if (!line.equals("\t}")) {
                current.add(line.strip());
            }
        }
        Map<String, Set<String>> elements = new HashMap<>();
        blocks.replaceAll((title, lines) -> {
            List<String> declaration =
                    lines.stream().takeWhile(line -> !line.startsWith(ELEMENTS)).toList();
            String rest = String.join(" ", lines.subList(declaration.size(), lines.size()));
            if (!rest.isEmpty() && declaration.stream().noneMatch(line -> line.startsWith("flags dynamic"))) {
                elements.put(
                        title,
                        Arrays.stream(rest.substring(ELEMENTS.length(), rest.length() - 1)
                                        .split(","))
                                .map(String::strip)
                                .collect(Collectors.toSet()));
            }
            return declaration;
        });
        return new TableListing(header, blocks, elements);
    }

    /** Returns the hook and the rules of a chain; empty if it is missing. */
    List<String> chain(String name) {
        return blocks.getOrDefault("chain " + name, List.of());
    }

    /** Returns whether a base chain exists and has a rule. */
    boolean hasRules(String chain) {
        return chain(chain).size() > 1;
    }

    boolean isDormant() {
        return header.contains("flags dormant");
    }

    TableListing withoutElements(String title) {
        Map<String, Set<String>> others = new HashMap<>(elements);
        others.remove(title);
        return new TableListing(header, blocks, others);
    }
}
