package dev.vt.cli.backup;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.rollout.StatusWait;
import dev.vt.cli.rollout.WaitOptions;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "drill", description = "Test a backup: read and verify all of its data, and change nothing")
@SuppressWarnings("NullAway.Init")
final class DrillCommand extends VtCommand {
    private record Started(BackupStatus.Drill resource) {}

    private final Subjects subjects;

    @Parameters(paramLabel = "NAME|BACKUP", description = "A name for its newest backup, or a backup ID")
    private String name;

    @Mixin
    private WaitOptions wait;

    DrillCommand(Subjects subjects) {
        this.subjects = subjects;
    }

    @Override
    protected int run(Session session) {
        boolean byId = subjects.isBackupId(name);
        String path = (byId ? subjects.pathOfOwner() : subjects.pathOf()).apply(session, name);
        BackupStatus subject = BackupStatus.read(session, path, name).as(BackupStatus.class);
        String drills = path + "/backup-drills";
        Doc response = session.change(
                "POST", drills, byId ? Map.of("backup_id", name) : Map.of(), "starting a drill of " + subject.label());
        BackupStatus.Drill drill = response.as(Started.class).resource();
        Receipt receipt = subject.receipt(
                session,
                "started a drill of " + subject.label() + " with backup " + drill.backupId(),
                response,
                new Receipt.Next("status", subjects.commandLine("policy", subject.name())));
        return new StatusWait("drill of " + subject.label(), drills + "/" + drill.id(), "succeeded")
                .finish(session, wait, receipt);
    }
}
