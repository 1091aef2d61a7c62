package dev.vt.cli.doctor;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.doctor.DoctorCommand.Check;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code vt cluster doctor}: prints the server's checks of the cluster, and exits with 1 if one fails. */
@Command(name = "doctor", description = "Check the cluster's voters, nodes, disks, ports, clocks, versions and backups")
final class ClusterDoctorCommand extends VtCommand {
    @Override
    protected int run(Session session) {
        List<Check> checks = session.api().get("/v1/cluster/doctor", "checking the cluster").list("items").stream()
                .map(check -> new Check(check.str("name"), check.str("verdict"), check.str("text"), check.str("fix")))
                .toList();
        return DoctorCommand.report(session, checks);
    }
}
