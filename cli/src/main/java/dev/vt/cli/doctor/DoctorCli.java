package dev.vt.cli.doctor;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt doctor} and {@code vt cluster doctor}. */
public final class DoctorCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.GET_STARTED)
                .add("doctor", DoctorCommand::new)
                .example("Also check that this machine can run VMs", "vt doctor --host");
        commands.extend("cluster", cluster -> {
            cluster.add("doctor", ClusterDoctorCommand::new);
            cluster.add("confirm-time", ConfirmTimeCommand::new);
        });
    }
}
