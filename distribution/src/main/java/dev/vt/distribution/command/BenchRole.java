package dev.vt.distribution.command;

import dev.vt.agent.bench.BenchCommand;
import java.nio.file.Path;
import java.util.Collection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of {@code vt bench}. */
@Command(name = "bench", description = "Run benchmarks on this machine.", subcommands = BenchRole.Boot.class)
public final class BenchRole {
    @Command(
            name = "boot",
            description = {
                "Measure VM start-up time and idle memory.",
                "Boots VMs one at a time and prints the duration of each phase for a cold boot, a snapshot restore and a"
                        + " standby VM, and then the host memory that an idle 128 MiB VM uses. Requires root,"
                        + " busybox-static and squashfs-tools-ng. It needs no server and does not affect an agent's VMs."
            })
    static final class Boot implements RoleCommand {
        private static final int MAX_STARTS = 1000;

        @Option(
                names = "--kernel-bundle",
                paramLabel = "DIR",
                required = true,
                description = "Directory with the guest kernel and init.")
        Path kernelBundle = Path.of("");

        @Option(
                names = "-n",
                paramLabel = "STARTS",
                description = "Number of starts of each kind, 1 to " + MAX_STARTS + ". Default: 20.")
        int starts = 20;

        @Option(names = "--driver", paramLabel = "NAME", description = "qemu (default), firecracker or container.")
        String driver = "qemu";

        @Option(names = "--json", description = "Print one JSON document at the end.")
        boolean json;

        @Override
        public void validate(Collection<String> problems) {
            if (starts < 1 || starts > MAX_STARTS) {
                problems.add("-n: expected a number from 1 to " + MAX_STARTS);
            }
        }

        @Override
        public int run() {
            return BenchCommand.boot(kernelBundle.toAbsolutePath(), driver, starts, json);
        }
    }
}
