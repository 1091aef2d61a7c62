package dev.vt.cli.volume;

import dev.vt.cli.core.Session;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.resource.ResourceType;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists the snapshots or the backups of one volume. */
@Command
@SuppressWarnings("NullAway.Init")
final class VolumeJobListCommand extends ListCommand {
    private final String plural;

    @Option(names = "--volume", paramLabel = "VOLUME", required = true, description = "Volume name or ID")
    private String volume;

    VolumeJobListCommand(ResourceType type) {
        super(type);
        this.plural = type.plural();
    }

    @Override
    protected String collection(Session session) {
        return VolumeCommands.path(session, VolumeCommands.find(session, volume)) + "/" + plural;
    }
}
