package dev.vt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ResourceTypes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

/** Checks that a verb means the same for every resource type. docs/guides/command-line.md has the table of verbs. */
class VocabularyTest {
    /** Words that no command may use, with the verb to use instead. */
    private static final Map<String, String> SYNONYMS = Map.ofEntries(
            Map.entry("ls", "list"),
            Map.entry("info", "describe"),
            Map.entry("inspect", "describe"),
            Map.entry("view", "describe"),
            Map.entry("new", "create"),
            Map.entry("edit", "update"),
            Map.entry("modify", "update"),
            Map.entry("grow", "resize"),
            Map.entry("expand", "resize"),
            Map.entry("shrink", "resize"),
            Map.entry("rm", "delete"),
            Map.entry("destroy", "delete"),
            Map.entry("abort", "cancel"));

    private static Stream<CommandSpec> named(String verb) {
        return Commands.all().filter(command -> command.name().equals(verb));
    }

    private static Set<String> siblings(CommandSpec command) {
        return command.parent().subcommands().keySet();
    }

    private static void assertNone(String rule, Stream<CommandSpec> violations) {
        assertThat(violations.map(CommandSpec::qualifiedName)).as(rule).isEmpty();
    }

    @Test
    void noCommandUsesASynonymOfACommonVerb() {
        SYNONYMS.forEach((synonym, verb) -> assertNone("use " + verb, named(synonym)));
    }

    @Test
    void noCommandJoinsACommonVerbAndANoun() {
        assertNone(
                "use NOUNS VERB",
                Commands.all().filter(command -> command.name().matches("(create|delete|list|describe)-.*")));
    }

    @Test
    void describeTakesOneResource() {
        assertThat(named("describe")).hasSizeGreaterThan(30);
        assertNone(
                "describe needs an argument",
                named("describe")
                        .filter(command -> command.positionalParameters().isEmpty()));
    }

    @Test
    void showTakesNoResource() {
        assertNone(
                "use describe",
                named("show").filter(command -> !command.positionalParameters().isEmpty()));
    }

    @Test
    void getReadsAKeyThatSetWrites() {
        assertNone(
                "use describe or show",
                named("get")
                        .filter(command -> !siblings(command).contains("set")
                                || command.positionalParameters().stream()
                                        .noneMatch(argument ->
                                                argument.paramLabel().contains("KEY"))));
    }

    @Test
    void updateChangesTheSettingsOfAListedResource() {
        assertNone("update does not run work", named("update").filter(command -> command.findOption("--all") != null));
        assertNone(
                "update needs list",
                named("update").filter(command -> !siblings(command).contains("list")));
    }

    @Test
    void resourcesWithASizeHaveResize() {
        List<CommandSpec> sized = named("create")
                .filter(command -> command.findOption("--size") != null || command.findOption("--disk") != null)
                .toList();
        assertThat(sized).hasSizeGreaterThanOrEqualTo(3);
        assertNone(
                "add resize",
                sized.stream().filter(command -> !siblings(command).contains("resize")));
    }

    @Test
    void addPairsWithRemoveAndCreateDoesNot() {
        assertNone(
                "add pairs with remove",
                named("add").filter(command -> !siblings(command).contains("remove")));
        assertNone(
                "create pairs with delete",
                named("create").filter(command -> siblings(command).contains("remove")));
    }

    @Test
    void tokensAreRevoked() {
        assertNone(
                "use revoke",
                named("tokens").filter(command -> !command.subcommands().containsKey("revoke")));
    }

    @Test
    void theGenericCommandsKeepTheirVerbs() {
        assertNone(
                "use describe",
                Commands.all()
                        .filter(command -> command.userObject() instanceof DescribeCommand
                                && !command.name().equals("describe")));
        assertNone(
                "use list",
                Commands.all()
                        .filter(command -> command.userObject() instanceof ListCommand
                                && !command.name().equals("list")));
    }

    /** The generic commands build their hints from {@code ResourceType.command()}. */
    @Test
    void everyResourceTypeNamesTheCommandThatListsAndDescribesIt() {
        List<String> commands = Commands.all().map(CommandSpec::qualifiedName).toList();
        for (String type : ResourceTypes.names()) {
            String command = ResourceTypes.require(type).command();
            assertThat(commands).as(type).contains(command + " list", command + " describe");
        }
    }
}
