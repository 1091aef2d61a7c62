package dev.vt.runtime.sim;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The scripted behaviour of a simulated guest.
 *
 * @param hello the time from power-on to the first HELLO; empty to never send it
 * @param configError the message to reject the config with; empty to accept it
 * @param start the time from the config to {@code started}
 * @param failure if present, the boot fails with this instead of starting
 * @param exit the time after its start at which the workload exits; empty to keep running
 * @param exitCode the code of that exit
 * @param stop the time from the stop message to the workload's exit; empty to ignore the message
 * @param openPorts the ports that accept forwarded connections
 * @param takesIdentity whether it accepts a new identity after a restore
 * @param programs what exec can run besides the built-in commands
 * @param freezes whether it answers a request to freeze a file system
 */
public record GuestScript(
        Optional<Duration> hello,
        Optional<String> configError,
        Duration start,
        Optional<Failure> failure,
        Optional<Duration> exit,
        int exitCode,
        Optional<Duration> stop,
        Set<Integer> openPorts,
        boolean takesIdentity,
        Programs programs,
        boolean freezes) {

    /** The reason and detail codes of a failed boot. */
    public record Failure(String reason, String detail) {}

    /** The programs of a simulated image. */
    @FunctionalInterface
    public interface Programs {
        /** Returns the output of a command that succeeds; empty if there is no such program. */
        Optional<byte[]> run(List<String> argv);
    }

    public GuestScript {
        openPorts = Set.copyOf(openPorts);
    }

    /** Returns a guest that boots immediately, listens on 8080 and stops on request. */
    public static GuestScript healthy() {
        return new GuestScript(
                Optional.of(Duration.ZERO),
                Optional.empty(),
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                0,
                Optional.of(Duration.ZERO),
                Set.of(8080),
                true,
                _ -> Optional.empty(),
                true);
    }

    public GuestScript silent() {
        return new GuestScript(
                Optional.empty(),
                configError,
                start,
                failure,
                exit,
                exitCode,
                stop,
                openPorts,
                takesIdentity,
                programs,
                freezes);
    }

    public GuestScript refusingConfig(String message) {
        return new GuestScript(
                hello,
                Optional.of(message),
                start,
                failure,
                exit,
                exitCode,
                stop,
                openPorts,
                takesIdentity,
                programs,
                freezes);
    }

    public GuestScript startingAfter(Duration delay) {
        return new GuestScript(
                hello, configError, delay, failure, exit, exitCode, stop, openPorts, takesIdentity, programs, freezes);
    }

    public GuestScript failing(String reason, String detail) {
        return new GuestScript(
                hello,
                configError,
                start,
                Optional.of(new Failure(reason, detail)),
                exit,
                exitCode,
                stop,
                openPorts,
                takesIdentity,
                programs,
                freezes);
    }

    public GuestScript exitingAfter(Duration delay, int code) {
        return new GuestScript(
                hello,
                configError,
                start,
                failure,
                Optional.of(delay),
                code,
                stop,
                openPorts,
                takesIdentity,
                programs,
                freezes);
    }

    public GuestScript ignoringStop() {
        return new GuestScript(
                hello,
                configError,
                start,
                failure,
                exit,
                exitCode,
                Optional.empty(),
                openPorts,
                takesIdentity,
                programs,
                freezes);
    }

    public GuestScript listening(Set<Integer> ports) {
        return new GuestScript(
                hello, configError, start, failure, exit, exitCode, stop, ports, takesIdentity, programs, freezes);
    }

    public GuestScript refusingIdentity() {
        return new GuestScript(
                hello, configError, start, failure, exit, exitCode, stop, openPorts, false, programs, freezes);
    }

    public GuestScript with(Programs installed) {
        return new GuestScript(
                hello, configError, start, failure, exit, exitCode, stop, openPorts, takesIdentity, installed, freezes);
    }

    public GuestScript ignoringFreeze() {
        return new GuestScript(
                hello, configError, start, failure, exit, exitCode, stop, openPorts, takesIdentity, programs, false);
    }
}
