package dev.vt.cli.backup;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "status",
        description = "Show the policy, last backup, last drill and problem of each database, volume, VM and site")
final class StatusCommand extends VtCommand {
    @Option(names = "--problems", description = "Only those with a problem")
    private boolean problems;

    private record Org(String id) {}

    @Override
    protected int run(Session session) {
        String orgId = session.target().has("org")
                ? session.target().org().as(Org.class).id()
                : "";
        List<Doc> items = session
                .api()
                .list(ApiClient.path("/v1/backup-status", "org_id", orgId), "reading the status of backups")
                .stream()
                .filter(item -> !problems || item.as(BackupStatus.class).problem() != null)
                .toList();
        session.printList("backup_status", items, () -> print(session, items));
        return 0;
    }

    private void print(Session session, List<Doc> items) {
        if (items.isEmpty()) {
            session.note(problems ? "no problems with backups" : "no volumes, VMs or sites");
            return;
        }
        List<BackupStatus> rows = items.stream()
                .map(item -> item.as(BackupStatus.class))
                .sorted(Comparator.comparing(BackupStatus::kind).thenComparing(BackupStatus::name))
                .toList();
        Table table = new Table("KIND", "NAME", "SCHEDULE", "RETAIN", "LAST BACKUP", "LAST DRILL", "PROBLEM");
        rows.forEach(row -> table.row(
                row.kind(),
                row.name(),
                row.kind().equals("database") ? "continuous" : row.policy().schedule(),
                row.policy().retention(),
                row.lastBackupText(),
                row.lastDrillText(),
                row.problem() == null ? "" : row.problem().code()));
        table.print(session.out(), session.width());
        for (BackupStatus row : rows) {
            if (row.problem() != null) {
                session.note(Text.safe(row.label() + ": " + row.problem().message() + "; fix: "
                        + session.hint(row.problem().fix())));
            }
        }
    }
}
