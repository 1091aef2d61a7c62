package dev.vt.cli.volume;

import dev.vt.cli.backup.Subjects;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.resource.ListCommand;
import dev.vt.cli.rollout.WaitOptions;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of {@code vt volumes backups} that are specific to volumes. */
final class VolumeBackupCommands {
    static final Subjects SUBJECTS = new Subjects(
            "volumes",
            "bak_",
            (session, name) -> VolumeCommands.path(session, VolumeCommands.find(session, name)),
            (session, id) -> session.target().orgPath() + "/volumes/"
                    + session.api()
                            .get(session.target().orgPath() + "/backups/" + id, "reading backup " + id)
                            .as(Backup.class)
                            .volumeId());

    private record Backup(String id, String volumeId, String status) {}

    private VolumeBackupCommands() {}

    @Command(name = "create", description = "Back up a volume")
    @SuppressWarnings("NullAway.Init")
    static final class Create extends VtCommand {
        @Parameters(paramLabel = "VOLUME", description = "Volume name or ID")
        private String volume;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            return VolumeJobCommands.backUp(session, wait, volume);
        }
    }

    @Command
    @SuppressWarnings("NullAway.Init")
    static final class ListBackups extends ListCommand {
        @Parameters(paramLabel = "VOLUME", description = "Volume name or ID")
        private String volume;

        ListBackups() {
            super(VolumeCli.BACKUP);
        }

        @Override
        protected String collection(Session session) {
            return VolumeJobCommands.ofVolume(session, volume, "backups");
        }
    }

    @Command(name = "restore", description = "Restore a backup to a new volume; nothing is overwritten")
    @SuppressWarnings("NullAway.Init")
    static final class Restore extends VtCommand {
        @Parameters(paramLabel = "VOLUME|BACKUP", description = "A volume for its newest backup, or a backup ID")
        private String source;

        @Option(names = "--as", paramLabel = "NAME", description = "Name of the new volume")
        private @Nullable String name;

        @Option(names = "--node", paramLabel = "NODE", description = "Name or ID of the node to restore to")
        private @Nullable String node;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            return VolumeJobCommands.restore(
                    session, wait, SUBJECTS.isBackupId(source) ? source : newest(session), name, node);
        }

        private String newest(Session session) {
            return session
                    .api()
                    .list(VolumeJobCommands.ofVolume(session, source, "backups"), "listing backups of volume " + source)
                    .stream()
                    .map(item -> item.as(Backup.class))
                    .filter(backup -> backup.status().equals("succeeded"))
                    .map(Backup::id)
                    .max(Comparator.naturalOrder())
                    .orElseThrow(() -> new CliException(CliError.usage(
                            "invalid_argument",
                            "volume " + source + " has no successful backup",
                            "vt volumes backups list " + source)));
        }
    }
}
