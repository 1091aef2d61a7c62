package dev.vt.cli.resource;

import dev.vt.cli.core.Names;
import dev.vt.cli.core.Owner;
import dev.vt.cli.core.Target;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Text;
import dev.vt.manifest.Sizes;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Describes a type of API resource to the generic commands. A {@link ResourceProvider} declares it.
 *
 * @param singular the name on the command line, for example {@code route}
 * @param collection returns the API path at which resources are listed and created
 * @param itemBase returns the API path that precedes {@code /{id}}
 * @param columns the columns of {@code list}
 * @param names returns the names that identify a resource in a list; null if the server looks resources up by name
 * @param order the sort order of {@code list}
 * @param listOnly whether the resources exist only in the list, without a path and events of their own
 * @param parents the fields of the target to which a resource belongs; their flags filter lists and lookups
 */
public record ResourceType(
        String singular,
        Function<Target, String> collection,
        Function<Target, String> itemBase,
        List<Column> columns,
        @Nullable Function<Doc, List<String>> names,
        Comparator<Doc> order,
        boolean listOnly,
        List<String> parents) {

    private static final Comparator<Doc> BY_ID = Comparator.comparing(item -> item.str("id"));

    public ResourceType {
        columns = List.copyOf(columns);
    }

    /**
     * A column of the list.
     *
     * @param cell returns the text for a resource; empty text is printed as a dash
     */
    public record Column(String heading, Function<Doc, String> cell, boolean optional) {
        public Column(String heading, Function<Doc, String> cell) {
            this(heading, cell, false);
        }

        /** A column that is left out if no resource has the member. */
        public static Column optional(String heading, String member) {
            return new Column(heading, doc -> doc.str(member), true);
        }

        boolean isShownFor(List<Doc> items) {
            return !optional
                    || items.stream().anyMatch(item -> !cell.apply(item).isEmpty());
        }

        public static Column of(String heading, String member) {
            return new Column(heading, doc -> doc.str(member));
        }

        public static Column time(String heading, String member) {
            return new Column(heading, doc -> Text.time(doc.str(member)));
        }

        public static Column size(String heading, String member) {
            return new Column(heading, doc -> ResourceType.size(doc.str(member)));
        }

        /** A column for an array of strings, joined with spaces. */
        public static Column joined(String heading, String member) {
            return new Column(heading, doc -> join(doc.list(member)));
        }
    }

    /** Declares a type whose resources belong to the whole cluster. */
    public static ResourceType inCluster(String singular, String path, Column... columns) {
        return new ResourceType(
                singular, target -> path, target -> path, List.of(columns), null, BY_ID, false, List.of());
    }

    /** Declares a type whose resources belong to the target's org. */
    public static ResourceType inOrg(String singular, Column... columns) {
        return below(singular, Target::orgPath, columns);
    }

    /** Declares a type whose resources belong to the target's app. */
    public static ResourceType inApp(String singular, Column... columns) {
        return below(
                        singular,
                        target -> target.orgPath() + "/apps/" + target.app().str("id"),
                        columns)
                .ownedBy("project", "app");
    }

    /** Declares a type whose resources belong to the target's environment. */
    public static ResourceType inEnv(String singular, Column... columns) {
        return below(singular, Target::envPath, columns).ownedBy("project", "app", "env");
    }

    private static ResourceType below(String singular, Function<Target, String> parent, Column... columns) {
        return new ResourceType(
                singular,
                target -> parent.apply(target) + "/" + Names.plural(singular),
                target -> target.orgPath() + "/" + Names.plural(singular),
                List.of(columns),
                null,
                BY_ID,
                false,
                List.of());
    }

    /** For resources without a {@code name} field: the CLI finds one by searching the list for these names. */
    public ResourceType namedBy(Function<Doc, List<String>> namesOf) {
        return new ResourceType(singular, collection, itemBase, columns, namesOf, order, listOnly, parents);
    }

    /** For resources that are identified only by their ID. */
    public ResourceType unnamed() {
        return namedBy(item -> List.of());
    }

    /** Sorts the list by a member, and then by ID. */
    public ResourceType sortedBy(String member) {
        Comparator<Doc> byMember = Comparator.comparing(item -> item.str(member));
        return new ResourceType(
                singular, collection, itemBase, columns, names, byMember.thenComparing(BY_ID), listOnly, parents);
    }

    public ResourceType asListOnly() {
        return new ResourceType(singular, collection, itemBase, columns, names, order, true, parents);
    }

    /** Declares the {@link #parents}. The API must return their IDs, such as {@code project_id}. */
    public ResourceType ownedBy(String... fields) {
        return new ResourceType(singular, collection, itemBase, columns, names, order, listOnly, List.of(fields));
    }

    /** Returns the parents of a resource. An attached volume is where its attachment is. */
    static Owner owner(Doc item) {
        Owner attachment = item.as(Attached.class).attachment();
        return attachment == null ? item.as(Owner.class) : attachment;
    }

    private record Attached(@Nullable Owner attachment) {}

    public String plural() {
        return Names.plural(singular);
    }

    /** Returns the command that holds the verbs of this type: {@code vt vms disks}. */
    public String command() {
        return "vt " + Names.command(singular);
    }

    /** Returns the name in JSON schema identifiers: {@code exec_session}. */
    public String schemaName() {
        return singular.replace('-', '_');
    }

    /** Returns the name in messages: {@code exec session}. */
    public String words() {
        return singular.replace('-', ' ');
    }

    /** Returns the name with its indefinite article: {@code an exec session}. */
    public String withArticle() {
        return ("aeio".indexOf(singular.charAt(0)) < 0 ? "a " : "an ") + words();
    }

    /** Formats a number of bytes as {@code 20Gi}, or as {@code 1536Mi} if it is not a whole number of GiB. */
    public static String size(String bytes) {
        return bytes.isEmpty() ? "" : Sizes.text(Long.parseLong(bytes));
    }

    /** Joins JSON strings with spaces. */
    public static String join(List<Doc> values) {
        return values.stream().map(value -> value.text().orElse("")).collect(Collectors.joining(" "));
    }
}
