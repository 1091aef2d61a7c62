package dev.vt.distribution.setup;

import dev.vt.agent.node.AgentCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds other programs that listen on the ports of vt's roles. It changes nothing. */
final class PortCheck {
    record Conflict(Port port, PortHolder.Other holder) {
        String describe() {
            return "port " + port.label() + " is held by " + holder.name() + "; vt needs it for " + port.purpose();
        }
    }

    private final Host host;

    PortCheck(Host host) {
        this.host = host;
    }

    /**
     * Returns a warning for each optional port that is taken.
     *
     * @param advice a further line for the fix; may be empty
     * @throws SetupException if a required port is taken
     */
    List<String> require(List<Port> ports, String advice) throws IOException, InterruptedException, SetupException {
        Host.Result sockets = host.run(Listener.COMMAND, "");
        if (!sockets.ok()) {
            throw new SetupException(
                    "cannot list the listening ports: " + sockets.output(), "sudo apt install iproute2");
        }
        List<Listener> listeners = Listener.parse(sockets.output());
        List<Conflict> conflicts = new ArrayList<>();
        for (Port port : ports) {
            for (Listener listener : listeners) {
                if (listener.blocks(port) && holder(listener) instanceof PortHolder.Other other) {
                    conflicts.add(new Conflict(port, other));
                }
            }
        }
        return judge(conflicts, advice);
    }

    static List<String> judge(List<Conflict> conflicts, String advice) throws SetupException {
        List<Conflict> fatal =
                conflicts.stream().filter(each -> each.port().required()).toList();
        if (!fatal.isEmpty()) {
            throw new SetupException(
                    fatal.stream().map(Conflict::describe).distinct().collect(Collectors.joining("\n       ")),
                    "move the other program to another port or stop it, and repeat the command. To stop it:\n"
                            + fatal.stream()
                                    .map(each -> "  " + each.holder().fix())
                                    .distinct()
                                    .collect(Collectors.joining("\n"))
                            + (advice.isEmpty() ? "" : "\n" + advice));
        }
        return conflicts.stream()
                .map(each -> each.describe() + ". To free it: " + each.holder().fix())
                .distinct()
                .toList();
    }

    private PortHolder holder(Listener listener) throws IOException, InterruptedException, SetupException {
        Optional<Listener.Owner> owner = listener.oldestOwner();
        if (owner.isPresent()) {
            return PortHolder.ofProcess(listener, unit(owner.get().pid()));
        }
        return PortHolder.ofKernel(
                listener,
                host.run("wg", "show", "all", "listen-port").output(),
                RoleSettings.of(Service.AGENT).string("overlay_device").orElse(AgentCommands.OVERLAY_DEVICE));
    }

    private Optional<PortHolder.Unit> unit(long pid) throws IOException, InterruptedException {
        Optional<String> name;
        try {
            name = PortHolder.Unit.nameIn(Files.readString(Path.of("/proc/" + pid + "/cgroup")));
        } catch (NoSuchFileException exited) {
            return Optional.empty();
        }
        if (name.isEmpty()) {
            return Optional.empty();
        }
        String mainPid = host.run("systemctl", "show", "--value", "--property=MainPID", name.get())
                .output();
        return Optional.of(new PortHolder.Unit(name.get(), mainPid.matches("\\d+") ? Long.parseLong(mainPid) : 0));
    }
}
