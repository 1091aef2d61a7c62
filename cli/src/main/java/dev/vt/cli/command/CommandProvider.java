package dev.vt.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Registers the commands of one package. An implementation is public, has a public no-argument constructor, and is listed
 * in {@code META-INF/services/dev.vt.cli.command.CommandProvider}.
 */
public interface CommandProvider {
    /** Runs on every invocation of vt, so it must only declare commands. */
    void register(CommandRegistry commands);

    /** Returns all providers on the class path. */
    static List<CommandProvider> all() {
        List<CommandProvider> providers = new ArrayList<>();
        for (CommandProvider provider :
                ServiceLoader.load(CommandProvider.class, CommandProvider.class.getClassLoader())) {
            providers.add(provider);
        }
        return providers;
    }
}
