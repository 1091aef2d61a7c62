package dev.vt.simulation.run;

import dev.vt.simulation.fault.Fault;
import dev.vt.simulation.fault.FaultPlan.Step;
import dev.vt.simulation.fault.Target;
import dev.vt.simulation.host.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Executes the steps of a plan one at a time: starts the fault, waits, ends it, and waits until all servers agree
 * again. Not thread-safe.
 */
final class Injector {
    private final Cluster cluster;

    Injector(Cluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Called on this thread after the fault has taken effect, so that a killed server's last responses do not count as
     * recovery.
     */
    interface Listener {
        void began(Step step, ServerProcess victim, boolean leads);
    }

    void run(Step step, Listener listener) throws IOException, InterruptedException {
        Thread.sleep(step.calm());
        ServerProcess leader = Objects.requireNonNull(cluster.leader(), "a calm cluster has a leader");
        ServerProcess victim = victim(step.fault().target(), leader);
        begin(step.fault(), victim);
        listener.began(step, victim, victim == leader);
        Thread.sleep(step.lasting());
        end(step.fault(), victim);
        if (step.fault() instanceof Fault.DiskFull) {
            restartIfItExits(victim);
        }
        cluster.agree();
    }

    /** A server that could not write its Raft log exits, and relies on systemd to start it again. */
    private void restartIfItExits(ServerProcess victim) throws IOException, InterruptedException {
        cluster.awaitAgreementOrExit();
        if (!victim.alive()) {
            victim.start();
        }
    }

    private ServerProcess victim(Target target, ServerProcess leader) {
        List<ServerProcess> followers =
                cluster.servers().stream().filter(server -> server != leader).toList();
        return switch (target) {
            case LEADER -> leader;
            case FIRST_FOLLOWER -> followers.getFirst();
            case LAST_FOLLOWER -> followers.getLast();
        };
    }

    private void begin(Fault fault, ServerProcess victim) throws IOException, InterruptedException {
        switch (fault) {
            case Fault.Kill9 kill -> victim.kill9(kill.withDatabase());
            case Fault.Pause pause -> victim.pause(pause.withDatabase());
            case Fault.Partition partition -> {
                deafen(victim);
                mute(victim);
            }
            case Fault.OneWay oneWay -> {
                switch (oneWay.direction()) {
                    case DEAF -> deafen(victim);
                    case MUTE -> mute(victim);
                }
            }
            case Fault.DiskFull full -> victim.fillDisk();
            case Fault.SlowSync slow -> victim.slowSync(slow.delay());
            case Fault.ClockSkew skew -> victim.skewClock(skew.offset());
        }
    }

    private void end(Fault fault, ServerProcess victim) throws IOException, InterruptedException {
        switch (fault) {
            case Fault.Kill9 kill -> victim.start();
            case Fault.Pause pause -> victim.resume();
            case Fault.Partition partition -> reconnect();
            case Fault.OneWay oneWay -> reconnect();
            case Fault.DiskFull full -> victim.freeDisk();
            case Fault.SlowSync slow -> victim.slowSync(Duration.ZERO);
            case Fault.ClockSkew skew -> victim.skewClock(Duration.ZERO);
        }
    }

    private void deafen(ServerProcess victim) throws InterruptedException {
        for (ServerProcess other : cluster.servers()) {
            if (other != victim) {
                victim.host().ignore(other.host());
            }
        }
    }

    private void mute(ServerProcess victim) throws InterruptedException {
        for (ServerProcess other : cluster.servers()) {
            if (other != victim) {
                other.host().ignore(victim.host());
            }
        }
    }

    private void reconnect() throws InterruptedException {
        for (ServerProcess server : cluster.servers()) {
            server.host().acceptAll();
        }
    }
}
