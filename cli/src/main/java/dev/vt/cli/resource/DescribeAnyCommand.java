package dev.vt.cli.resource;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt describe KIND ID}: describes a resource of any type. */
@Command(name = "describe", description = "Show a resource's desired state, actual state and recent events")
@SuppressWarnings("NullAway.Init")
public final class DescribeAnyCommand extends VtCommand {
    @Parameters(
            index = "0",
            paramLabel = "KIND",
            description = "Resource type, for example deploy, instance, route or node")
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
        return DescribeCommand.describe(session, ResourceTypes.require(kind), id, events);
    }
}
