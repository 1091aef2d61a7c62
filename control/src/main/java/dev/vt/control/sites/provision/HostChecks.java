package dev.vt.control.sites.provision;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.sites.host.Finding;
import dev.vt.control.sites.host.PhpVersions;
import dev.vt.control.sites.host.SiteHost;
import dev.vt.control.sites.host.SiteHostEvent;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.host.SshKeys;
import dev.vt.control.sites.remote.ConnectionFailures;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostException;
import dev.vt.control.sites.remote.HostRunner;
import dev.vt.control.sites.remote.HostShell;
import dev.vt.control.sites.remote.Tail;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.io.ByteArrayInputStream;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Checks hosts over SSH and records the results. Thread-safe. */
final class HostChecks {
    /**
     * @param hostKey the key to pin, if this was the first contact or the user accepted a new key
     * @param noConnection why SSH could not sign in
     * @param outdated whether the host needs the configuration of this version
     * @param php null if the check did not find PHP, or did not reach the host
     */
    record Result(
            @Nullable String hostKey,
            List<Finding> findings,
            @Nullable Failure noConnection,
            boolean outdated,
            @Nullable PhpVersions php) {
        /** A host that cannot be reached retains the versions of its last check. */
        @Nullable
        PhpVersions phpOf(SiteHost host) {
            return php == null ? host.php() : php;
        }
    }

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final SiteHosts hosts;
    private final HostRunner runner;
    private final Clock clock;

    HostChecks(SiteHosts hosts, HostRunner runner, Clock clock) {
        this.hosts = hosts;
        this.runner = runner;
        this.clock = clock;
    }

    /** @param acceptedFingerprint replaces the pinned key with the one that the host presents, if that has this fingerprint */
    Result check(SiteHost host, @Nullable String acceptedFingerprint) {
        HostRunner.Target target = new HostRunner.Target(host.name(), host.endpoint(), hosts.key(host));
        String newKey = null;
        try {
            if (host.endpoint().hostKey() == null || acceptedFingerprint != null) {
                String presented = runner.hostKey(target);
                if (acceptedFingerprint != null && !acceptedFingerprint.equals(SshKeys.fingerprint(presented))) {
                    return unusable(null, keyChanged(host, presented));
                }
                newKey = presented;
                target = new HostRunner.Target(host.name(), host.endpoint().withHostKey(presented), target.key());
            }
            return probe(host, target, newKey);
        } catch (HostException e) {
            return unusable(newKey, e.failure());
        }
    }

    private Result probe(SiteHost host, HostRunner.Target target, @Nullable String newKey) {
        Tail out = Tail.forErrors();
        Tail err = Tail.forErrors();
        BooleanSupplier late = HostShell.after(TIMEOUT);
        HostRunner.Streams streams =
                new HostRunner.Streams(new ByteArrayInputStream(HostProbe.SCRIPT.getBytes(UTF_8)), out, err);
        int exit = runner.command(target, List.of("sh", "-s"), streams, late);
        if (exit == HostRunner.SSH_FAILED || (exit != 0 && late.getAsBoolean())) {
            Failure failure = ConnectionFailures.ofSsh(target, err.text());
            return unusable(
                    newKey,
                    failure.code().equals(Failure.HOST_KEY_CHANGED)
                            ? keyChanged(host, runner.hostKey(target))
                            : failure);
        }
        return new Result(
                newKey,
                HostProbe.findings(host, target, out.text(), clock.instant()),
                null,
                HostProbe.outdated(out.text()),
                HostProbe.php(out.text()));
    }

    private static Failure keyChanged(SiteHost host, String presented) {
        String fingerprint = SshKeys.fingerprint(presented);
        return Failure.of(
                Failure.HOST_KEY_CHANGED,
                "host " + host.name() + " presents the SSH host key " + fingerprint + ", which is not the expected one",
                "if 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub' on the host shows this key: vt sites hosts check "
                        + host.name() + " --accept-host-key " + fingerprint);
    }

    private static Result unusable(@Nullable String newKey, Failure failure) {
        String code = switch (failure.code()) {
            case Failure.UNREACHABLE -> "unreachable";
            case Failure.AUTHENTICATION -> "authentication";
            default -> failure.code();
        };
        return new Result(newKey, List.of(HostProbe.finding(code, failure)), failure, false, null);
    }

    /** Records a result, unless the host's endpoint has changed since the check started. */
    void record(Draft draft, SiteHost checked, Result result) {
        SiteHost host = hosts.get(checked.id());
        if (host.row().deleted() || !host.endpoint().equals(checked.endpoint())) {
            draft.refuse(Problem.of(ErrorCode.CONCURRENT_UPDATE, "the host was changed during the check"));
            return;
        }
        draft.expect(host.key(), host.row().resourceVersion());
        if (result.hostKey() != null && !result.hostKey().equals(host.endpoint().hostKey())) {
            hosts.append(
                    draft,
                    host,
                    new SiteHostEvent.EndpointChanged(host.endpoint().withHostKey(result.hostKey())));
        }
        hosts.append(draft, host, new SiteHostEvent.Checked(result.findings(), result.phpOf(host)));
        hosts.setReachable(draft, host, result.noConnection() == null);
    }
}
