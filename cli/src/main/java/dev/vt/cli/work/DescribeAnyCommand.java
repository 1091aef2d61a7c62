package dev.vt.cli.work;

import dev.vt.cli.core.CliError;
import dev.vt.cli.core.CliException;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.Kind;
import dev.vt.kernel.NearestName;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt describe KIND ID}: describes a resource of any type. */
@Command(
        name = "describe",
        description = "Show a resource's desired state, actual state and recent events")
@SuppressWarnings("NullAway.Init")
public final class DescribeAnyCommand extends VtCommand {
    @Parameters(index = "0", paramLabel = "KIND", description = "Resource type, for example deploy, instance, route or node")
    private String kind;

    @Parameters(index = "1", paramLabel = "ID", description = "Name or ID")
    private String id;

    @Option(
            names = "--events",
            paramLabel = "N",
            description = "Number of recent events to show (default: 10)",
            defaultValue = "10")
    private int events;

    @Override
    protected int run(Session session) {
        return DescribeCommand.describe(session, find(kind), id, events);
    }

    static Kind find(String name) {
        List<String> names = Kind.ALL.stream().map(Kind::singular).toList();
        return Kind.ALL.stream()
                .filter(known -> known.singular().equals(name) || known.plural().equals(name))
                .findFirst()
                .orElseThrow(() -> new CliException(CliError.usage(
                        "invalid_argument",
                        "unknown resource type '" + name + "'"
                                + NearestName.of(name, names)
                                        .map(near -> "; did you mean '" + near + "'?")
                                        .orElse(""),
                        "use one of " + String.join(", ", names))));
    }
}
