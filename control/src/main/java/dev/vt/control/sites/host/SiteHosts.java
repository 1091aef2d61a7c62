package dev.vt.control.sites.host;

import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.sites.vault.SiteVault;
import java.util.ArrayList;
import java.util.List;

/** The facade for site hosts. Thread-safe. */
public final class SiteHosts extends ResourceQueries<SiteHost> {
    private final SiteVault vault;

    public SiteHosts(StateReader state, SiteVault vault) {
        super(state, SiteHost.TYPE);
        this.vault = vault;
    }

    /** Returns a host that another record refers to, even if it is deleted. */
    public SiteHost get(String id) {
        return select("id = ?", id).getFirst();
    }

    public List<SiteHost> inOrg(String orgId) {
        return select("org_id = ? AND deleted_at IS NULL", orgId);
    }

    /** Returns the hosts of all orgs. */
    public List<SiteHost> all() {
        return select("deleted_at IS NULL");
    }

    public void append(Draft draft, SiteHost host, SiteHostEvent event) {
        draft.append(SiteHostEvent.CODEC.encode(host.key(), host.owner(), event));
    }

    /** Moves a host between active and unreachable. A host with another status retains it. */
    public void setReachable(Draft draft, SiteHost host, boolean reachable) {
        if (host.status() == (reachable ? HostStatus.UNREACHABLE : HostStatus.ACTIVE)) {
            draft.expect(host.key(), host.row().resourceVersion());
            append(
                    draft,
                    host,
                    new SiteHostEvent.StatusChanged(reachable ? HostStatus.ACTIVE : HostStatus.UNREACHABLE));
        }
    }

    public void storeKey(Draft draft, String hostId, SshKeys.Pair key) {
        vault.put(draft, vaultKey(hostId), key);
    }

    public void deleteKey(Draft draft, String hostId) {
        vault.delete(draft, vaultKey(hostId));
    }

    /** @throws ProblemException {@code resource_deleted} or {@code master_key_unavailable} */
    public SshKeys.Pair key(SiteHost host) {
        return vault.open(vaultKey(host.id()), SshKeys.Pair.class).orElseThrow(Refusals::deleted);
    }

    private static String vaultKey(String hostId) {
        return hostId + "/ssh";
    }

    /** Returns the hosts that are unreachable, and the findings of the latest check of the others. */
    public List<ActiveProblem> problems() {
        List<ActiveProblem> problems = new ArrayList<>();
        for (SiteHost host : all()) {
            Subject subject = new Subject(
                    Subject.Kind.SITE_HOST, host.id(), host.name(), host.row().owner());
            String name = "site host " + host.name();
            String fix = "vt sites hosts check " + host.name();
            if (host.status() == HostStatus.UNREACHABLE) {
                problems.add(ActiveProblem.error(
                        "site_host_unreachable",
                        subject,
                        name + " is unreachable",
                        "the last attempt to sign in failed",
                        fix));
            } else {
                host.findings()
                        .forEach(finding -> problems.add(ActiveProblem.warning(
                                "site_host_check_failed",
                                subject,
                                name + ": " + finding.message(),
                                finding.fix(),
                                fix)));
            }
        }
        return problems;
    }
}
