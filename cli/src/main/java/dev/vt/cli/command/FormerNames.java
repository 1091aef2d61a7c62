package dev.vt.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Rewrites the former names of commands to the current ones before a command line is parsed. A former name therefore
 * runs the same command object, and appears in neither help nor completion.
 */
public final class FormerNames {
    private FormerNames() {}

    /** @param arguments a command line that starts with the command; flags and their values are left as they are */
    public static List<String> resolve(CommandRegistry registry, List<String> arguments) {
        List<String> words = new ArrayList<>(arguments);
        CommandSet siblings = registry.topLevel();
        for (int i = 0; i < words.size(); i++) {
            Optional<List<String>> current = siblings.currentName(words.get(i));
            if (current.isPresent()) {
                words.remove(i);
                words.addAll(i, current.get());
            }
            Optional<String> fallback = siblings.fallback();
            if (fallback.isPresent() && siblings.find(words.get(i)).isEmpty() && !isHelp(words.get(i))) {
                words.add(i, fallback.get());
            }
            Optional<CommandDefinition> command = siblings.find(words.get(i));
            if (command.isEmpty()) {
                return words;
            }
            siblings = command.get().loadSubcommands();
        }
        siblings.fallback().ifPresent(words::add);
        return words;
    }

    private static boolean isHelp(String word) {
        return word.equals("--help") || word.equals("-h");
    }
}
