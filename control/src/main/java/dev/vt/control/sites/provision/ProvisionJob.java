package dev.vt.control.sites.provision;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.sites.host.Finding;
import dev.vt.control.sites.host.HostStatus;
import dev.vt.control.sites.host.SiteHost;
import dev.vt.control.sites.host.SiteHostEvent;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.JobKind;
import dev.vt.control.sites.job.JobRun;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostException;
import dev.vt.control.sites.remote.HostResult;
import dev.vt.control.sites.remote.NoFields;
import java.time.Duration;

/** Installs and configures the software of a host. It checks the host first, so that a missing prerequisite is reported with its fix. */
final class ProvisionJob extends JobKind<NoFields, ProvisionJob.Result> {
    /** @param changed the number of tasks that changed something */
    record Result(int changed) {}

    private record Params(int sshPort, String sshUser) {}

    /** The package manager reports nothing while it downloads and installs. */
    private static final Duration INSTALLATION = Duration.ofMinutes(20);

    private final SiteHosts hosts;
    private final HostChecks checks;

    ProvisionJob(SiteHosts hosts, HostChecks checks) {
        super("host_provision", NoFields.class, Result.class);
        this.hosts = hosts;
        this.checks = checks;
    }

    @Override
    protected Result run(JobRun run, NoFields params) {
        SiteHost host = run.host();
        HostChecks.Result check = checks.check(host, null);
        run.commit(draft -> checks.record(draft, host, check));
        if (check.noConnection() != null) {
            throw new HostException(check.noConnection());
        }
        for (Finding finding : check.findings()) {
            if (HostProbe.BLOCKING.contains(finding.code())) {
                throw new HostException(Failure.of("host_" + finding.code(), finding.message(), finding.fix()));
            }
        }
        run.allow(INSTALLATION);
        run.playbook(
                type(), new Params(host.endpoint().sshPort(), host.endpoint().sshUser()));
        run.log(run.changedTasks() == 0 ? "nothing changed" : run.changedTasks() + " tasks changed the host");
        // Only now does the host have PHP.
        SiteHost provisioned = run.host();
        HostChecks.Result after = checks.check(provisioned, null);
        run.commit(draft -> checks.record(draft, provisioned, after));
        return new Result(run.changedTasks());
    }

    @Override
    protected void started(Draft draft, Job job, NoFields params) {
        hosts.append(draft, hosts.get(job.on().hostId()), new SiteHostEvent.StatusChanged(HostStatus.PROVISIONING));
    }

    @Override
    protected void succeeded(Draft draft, Job job, NoFields params, Result result) {
        SiteHost host = hosts.get(job.on().hostId());
        hosts.append(draft, host, new SiteHostEvent.Provisioned());
        hosts.append(
                draft,
                host,
                new SiteHostEvent.Checked(
                        host.findings().stream()
                                .filter(finding -> !finding.code().equals("not_provisioned"))
                                .toList(),
                        host.php()));
    }

    @Override
    protected void failed(Draft draft, Job job, NoFields params, Failure failure, HostResult result) {
        SiteHost host = hosts.get(job.on().hostId());
        if (job.attempt() > 0 && !host.row().deleted()) {
            HostStatus provisioned = failure.noConnection() ? HostStatus.UNREACHABLE : HostStatus.ACTIVE;
            hosts.append(
                    draft, host, new SiteHostEvent.StatusChanged(host.provisioned() ? provisioned : HostStatus.NEW));
        }
    }
}
