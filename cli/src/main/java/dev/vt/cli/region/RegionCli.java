package dev.vt.cli.region;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt regions}. */
public final class RegionCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.CLUSTER)
                .addParent(
                        "regions",
                        "Show and assign the regions of a cluster that spans several locations",
                        RegionCli::addCommands);
    }

    private static void addCommands(CommandSet regions) {
        regions.add("status", RegionStatusCommand::new);
        regions.add("impact", RegionImpactCommand::new)
                .example("List what depends on the region fra", "vt regions impact fra");
        regions.add("assign", RegionAssignCommand::new)
                .example("Put two machines into the region fra", "vt regions assign fra fra-1 fra-2");
    }
}
