package dev.vt.cli.resource;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.kernel.NearestName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks up the resource types that the {@link ResourceProvider}s declare. */
public final class ResourceTypes {
    private static final List<ResourceType> ALL = CommandProvider.all().stream()
            .flatMap(provider -> provider instanceof ResourceProvider resources
                    ? resources.resourceTypes().stream()
                    : Stream.empty())
            .toList();

    private ResourceTypes() {}

    /** Returns the singular names of all types, sorted. */
    public static List<String> names() {
        return ALL.stream().map(ResourceType::singular).sorted().toList();
    }

    /** Finds a type by its singular or plural name. */
    public static Optional<ResourceType> find(String name) {
        return ALL.stream()
                .filter(type -> type.singular().equals(name) || type.plural().equals(name))
                .findFirst();
    }

    /** Finds the type whose verbs a command holds, such as {@code vt vms disks}. */
    public static Optional<ResourceType> ofCommand(String command) {
        return ALL.stream().filter(type -> type.command().equals(command)).findFirst();
    }

    /** @throws CliException if there is no such type */
    public static ResourceType require(String name) {
        return find(name)
                .orElseThrow(() -> new CliException(CliError.usage(
                        "invalid_argument",
                        "unknown resource type '" + name + "'"
                                + NearestName.of(name, names())
                                        .map(near -> "; did you mean '" + near + "'?")
                                        .orElse(""),
                        "use one of " + String.join(", ", names()))));
    }
}
