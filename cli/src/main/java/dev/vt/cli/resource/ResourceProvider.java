package dev.vt.cli.resource;

import dev.vt.cli.command.CommandProvider;
import java.util.List;

/** A command provider that also declares resource types, for {@code vt describe}, {@code vt wait} and completion. */
public interface ResourceProvider extends CommandProvider {
    List<ResourceType> resourceTypes();
}
