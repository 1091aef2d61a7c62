package dev.vt.distribution.setup;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The program that owns a listening socket, and how an operator stops it. */
sealed interface PortHolder {
    /** A service of vt, or a helper that it started. */
    record Vt() implements PortHolder {}

    /** @param fix a command, or an instruction that ends in one */
    record Other(String name, String fix) implements PortHolder {}

    /**
     * The systemd service that a process belongs to.
     *
     * @param mainPid 0 if it has no main process
     */
    record Unit(String name, long mainPid) {
        private static final Pattern CGROUP =
                Pattern.compile("(?m)/system\\.slice/(?:[^/\\n]+\\.slice/)*([\\w@.:-]+\\.service)");

        /** @param cgroups the content of {@code /proc/PID/cgroup} */
        static Optional<String> nameIn(String cgroups) {
            Matcher unit = CGROUP.matcher(cgroups);
            return unit.find() ? Optional.of(unit.group(1)) : Optional.empty();
        }
    }

    /** @param unit that of the socket's oldest process */
    static PortHolder ofProcess(Listener listener, Optional<Unit> unit) {
        Listener.Owner owner = listener.oldestOwner().orElseThrow();
        if (unit.isPresent()
                && Stream.of(Service.values()).anyMatch(own -> unit.get().name().equals(own.unit() + ".service"))) {
            return new Vt();
        }
        if (owner.pid() == 1) {
            return new Other(
                    "a socket unit of systemd",
                    "disable the unit that this lists: systemctl list-sockets | grep ':" + listener.port() + " '");
        }
        String process = owner.program() + " (pid " + owner.pid();
        if (owner.program().equals("docker-proxy")) {
            return new Other(
                    "a Docker container",
                    "sudo docker stop $(sudo docker ps -q --filter publish=" + listener.port() + "/"
                            + listener.protocol().word() + ")");
        }
        // A program that cron or sshd started is in their unit, which the operator does not want to disable.
        return unit.filter(found -> listener.owners().stream().anyMatch(each -> each.pid() == found.mainPid()))
                .map(found ->
                        new Other(process + ", " + found.name() + ")", "sudo systemctl disable --now " + found.name()))
                .orElseGet(() -> new Other(process + ")", "sudo kill " + owner.pid()));
    }

    /**
     * @param wireguardPorts the output of {@code wg show all listen-port}
     * @param ownDevice the agent's WireGuard interface
     */
    static PortHolder ofKernel(Listener listener, String wireguardPorts, String ownDevice) {
        for (String line : wireguardPorts.lines().toList()) {
            List<String> fields = List.of(line.split("\\s+"));
            if (listener.protocol() == Listener.Protocol.UDP
                    && fields.getLast().equals(Integer.toString(listener.port()))) {
                String device = fields.getFirst();
                return device.equals(ownDevice)
                        ? new Vt()
                        : new Other("the WireGuard interface " + device, "sudo wg-quick down " + device);
            }
        }
        return new Other(
                "the kernel, or a process that is not visible here",
                "find it with: sudo ss -tulpen sport = :" + listener.port());
    }
}
