package dev.vt.cli.client;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code vt version}: prints the versions of the program, the API and the file formats. */
@Command(name = "version", description = "Print the versions of vt, its API and its manifest schema")
final class VersionCommand extends VtCommand {
    static final String VERSION = "0.1.0";

    @Override
    protected int run(Session session) {
        if (session.globals().isJson()) {
            session.print(
                    "vt.version/v1",
                    "item",
                    Map.of("cli", VERSION, "api", "v1", "manifest_schema", "v1", "secrets_format", "platform_env_v1"));
        } else {
            session.out().println("vt " + VERSION + " (api v1, manifest v1)");
        }
        return 0;
    }
}
