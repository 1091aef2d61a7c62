package dev.vt.cli;

import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Enumerates the command tree for tests that check a rule on every command. */
final class Commands {
    /** Shared, because it takes seconds to build. Tests must not parse with it, which changes its commands. */
    static final CommandLine TREE = CommandTree.full();

    private static final List<CommandSpec> ALL = below(TREE).toList();

    private Commands() {}

    /** Returns every command once, without aliases and without {@code vt} itself. */
    static Stream<CommandSpec> all() {
        return ALL.stream();
    }

    private static Stream<CommandSpec> below(CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .distinct()
                .flatMap(command -> Stream.concat(Stream.of(command.getCommandSpec()), below(command)));
    }
}
