package dev.vt.control.sites.job;

import dev.vt.control.cluster.config.section.SitesSection;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.remote.HostRequests;
import dev.vt.control.sites.remote.HostRunner;
import dev.vt.control.sites.remote.HostShell;
import java.util.function.Supplier;

/** What the running of jobs depends on. */
public record JobServices(
        ServerContext context,
        String serverId,
        Supplier<SitesSection> config,
        ServerMetrics metrics,
        Jobs jobs,
        SiteHosts hosts,
        SiteEnvs envs,
        HostRequests requests,
        HostRunner runner,
        HostShell shell) {}
