package dev.vt.simulation.host;

import java.util.ArrayList;
import java.util.List;

/** A signal that is sent to several processes with one command. */
enum Signal {
    KILL,
    STOP,
    CONT;

    void send(List<Long> pids) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of("kill", "-" + name()));
        pids.forEach(pid -> command.add(Long.toString(pid)));
        try {
            Command.run(command);
        } catch (HostException e) {
            // One of the processes has already exited; the others still receive the signal.
            if (!String.valueOf(e.getMessage()).contains("No such process")) {
                throw e;
            }
        }
    }
}
