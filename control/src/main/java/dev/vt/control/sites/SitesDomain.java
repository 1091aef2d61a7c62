package dev.vt.control.sites;

import dev.vt.backup.recovery.Catalog;
import dev.vt.control.apps.AppsDomain;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.backup.ServerFiles;
import dev.vt.control.cluster.config.section.SitesSection;
import dev.vt.control.cluster.metric.Families;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.compute.ComputeDomain;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.IamDomain;
import dev.vt.control.iam.user.User;
import dev.vt.control.network.NetworkDomain;
import dev.vt.control.sites.backup.BackupScheduleFeature;
import dev.vt.control.sites.backup.BackupSchedules;
import dev.vt.control.sites.backup.Repositories;
import dev.vt.control.sites.backup.SiteBackupAdapter;
import dev.vt.control.sites.backup.SiteBackupFeature;
import dev.vt.control.sites.backup.SiteBackups;
import dev.vt.control.sites.deploy.SiteDeployFeature;
import dev.vt.control.sites.domain.DomainFeature;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.host.HostStatus;
import dev.vt.control.sites.host.SiteHost;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.inventory.Inventories;
import dev.vt.control.sites.inventory.InventoryFeature;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.JobFeature;
import dev.vt.control.sites.job.JobServices;
import dev.vt.control.sites.job.JobStatus;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.lifecycle.EnvLifecycle;
import dev.vt.control.sites.lifecycle.SiteEnvFeature;
import dev.vt.control.sites.lifecycle.SiteFeature;
import dev.vt.control.sites.move.MoveFeature;
import dev.vt.control.sites.promotion.PromotionFeature;
import dev.vt.control.sites.provision.HostConfigureJob;
import dev.vt.control.sites.provision.SiteHostFeature;
import dev.vt.control.sites.release.SiteReleaseFeature;
import dev.vt.control.sites.release.SiteReleases;
import dev.vt.control.sites.remote.HostRequests;
import dev.vt.control.sites.remote.HostRunner;
import dev.vt.control.sites.remote.HostShell;
import dev.vt.control.sites.restore.RestoreFeature;
import dev.vt.control.sites.settings.OrgSettings;
import dev.vt.control.sites.settings.SettingsFeature;
import dev.vt.control.sites.site.Site;
import dev.vt.control.sites.site.SiteState;
import dev.vt.control.sites.site.Sites;
import dev.vt.control.sites.tools.ToolsFeature;
import dev.vt.control.sites.updaterun.UpdateRunFeature;
import dev.vt.control.sites.updaterun.UpdateRuns;
import dev.vt.control.sites.updaterun.UpdateScheduleFeature;
import dev.vt.control.sites.upload.SiteUploads;
import dev.vt.control.sites.upload.UploadFeature;
import dev.vt.control.sites.uptime.SiteUptime;
import dev.vt.control.sites.uptime.UptimeFeature;
import dev.vt.control.sites.uptime.Uptimes;
import dev.vt.control.sites.vault.SiteVault;
import dev.vt.control.storage.volumebackup.BackupStores;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Wires the sites domain. */
public final class SitesDomain {
    public final SiteBackupAdapter backupAdapter;

    private final ClusterDomain cluster;
    private final HostRunner runner;
    private final SiteVault vault;
    private final OrgSettings settings;
    private final SiteHosts hosts;
    private final Sites sites;
    private final SiteEnvs envs;
    private final HostRequests requests;
    private final HostShell shell;
    private final Jobs jobs;
    private final EnvLifecycle lifecycle;
    private final SiteReleases releases;
    private final SiteUploads uploads;
    private final Repositories repositories;
    private final SiteBackups backups;
    private final Uptimes uptimes;
    private final JobFeature queue;
    private final List<Feature> features = new ArrayList<>();

    public SitesDomain(
            ClusterDomain cluster,
            IamDomain iam,
            AppsDomain apps,
            ComputeDomain compute,
            NetworkDomain network,
            HostRunner runner,
            Path dataDir) {
        ServerContext context = cluster.context;
        Supplier<SitesSection> config = () -> cluster.config.get().sites();
        this.cluster = cluster;
        this.runner = runner;
        this.vault = new SiteVault(context.state(), cluster.keys, context.random());
        this.settings = new OrgSettings(context.state(), vault);
        this.hosts = new SiteHosts(context.state(), vault);
        this.sites = new Sites(context.state());
        this.envs = new SiteEnvs(context.state());
        this.releases = new SiteReleases(context.state(), envs);
        this.requests = new HostRequests(settings);
        this.shell = new HostShell(runner, hosts, requests);
        this.jobs = new Jobs(context.state(), context.mutations());
        this.lifecycle = new EnvLifecycle(hosts, envs, settings, network.routes, jobs);
        this.uploads = new SiteUploads(apps.registry.temporaryBlobs());
        BackupStores stores = BackupStores.of(
                () -> cluster.committedConfig().backup().stores(),
                apps.secretDelivery::bundle,
                cluster.store,
                cluster.keys);
        this.repositories = new Repositories(
                context.state(),
                stores,
                vault,
                context.random(),
                cluster.serverId,
                dataDir.resolve(ServerFiles.SITE_BACKUPS));
        this.backups = new SiteBackups(
                context.state(), repositories, new BackupSchedules(context.state(), settings, cluster.config));
        this.backupAdapter = new SiteBackupAdapter(context.state(), backups, envs, jobs);
        lifecycle.listen(backups);
        this.queue = new JobFeature(new JobServices(
                context, cluster.serverId, config, cluster.metrics, jobs, hosts, envs, requests, runner, shell));

        HostConfigureJob configureHost = HostConfigureJob.register(jobs, hosts, settings);
        features.add(new SettingsFeature(context.mutations(), context.system(), settings));
        features.add(new SiteHostFeature(context, hosts, sites, jobs, runner, compute.vms, configureHost));
        features.add(new SiteFeature(
                context,
                hosts,
                sites,
                envs,
                jobs,
                lifecycle,
                caller -> iam.users.find(caller.actor().id()).map(User::email)));
        features.add(new SiteEnvFeature(context, sites, envs, jobs, lifecycle));
        features.add(new UploadFeature(uploads));
        features.add(new SiteBackupFeature(context, backups, backupAdapter, envs, jobs, shell));
        features.add(new BackupScheduleFeature(context, envs, backups));
        features.add(new RestoreFeature(backups, uploads, envs, jobs, shell, lifecycle));
        features.add(new DomainFeature(context, hosts, envs, settings, jobs, lifecycle, requests, shell));
        features.add(new ToolsFeature(context, hosts, envs, jobs, lifecycle, shell));
        features.add(new PromotionFeature(context.clock(), config, hosts, envs, jobs, backups, releases));
        features.add(new MoveFeature(context, hosts, sites, envs, jobs, backups, lifecycle));
        features.add(queue);

        SiteReleaseFeature releaseFeature = new SiteReleaseFeature(context, envs, releases);
        lifecycle.listen(releaseFeature);
        features.add(releaseFeature);
        SiteDeployFeature deploys = new SiteDeployFeature(
                context, () -> config.get().automaticRollback(), envs, releases, uploads, backups, jobs, shell);
        features.add(deploys);

        Inventories inventories = new Inventories(context.state());
        lifecycle.listen(inventories);
        features.add(new InventoryFeature(context, inventories, envs, hosts, jobs, shell));
        UpdateRuns updateRuns = new UpdateRuns(context.state(), envs);
        features.add(new UpdateRunFeature(context, updateRuns, envs, hosts, jobs, deploys.updateJob(), inventories));
        features.add(new UpdateScheduleFeature(context, updateRuns, envs));
        this.uptimes = new Uptimes(context.state(), envs, context.clock());
        lifecycle.listen(uptimes);
        features.add(new UptimeFeature(context, uptimes, envs, hosts, jobs, runner, shell));
    }

    public List<Feature> features() {
        return List.copyOf(features);
    }

    /** Call it before the reconcilers start. Closing the result ends the running jobs, which the next leader resumes. */
    public AutoCloseable start() {
        runner.deleteLeftovers();
        repositories.deleteLeftovers();
        return queue;
    }

    public List<Runnable> gauges() {
        return List.of(
                () -> gauge(
                        Families.SITE_JOBS,
                        List.of(JobStatus.QUEUED, JobStatus.RUNNING),
                        jobs.unfinished(),
                        Job::status),
                () -> gauge(Families.SITE_HOSTS, List.of(HostStatus.values()), hosts.all(), SiteHost::status),
                () -> gauge(
                        Families.SITE_UPTIME, List.of(SiteUptime.Status.values()), uptimes.all(), SiteUptime::status),
                () -> gauge(Families.SITES, List.of(SiteState.values()), sites.all(), Site::state));
    }

    private <T, S extends Enum<S>> void gauge(
            Families.Family family, List<S> states, List<T> items, Function<T, S> stateOf) {
        Map<S, Long> counts = items.stream().collect(Collectors.groupingBy(stateOf, Collectors.counting()));
        cluster.metrics.set(
                family,
                states.stream()
                        .map(state -> ServerMetrics.Reading.of(counts.getOrDefault(state, 0L), JsonColumns.text(state)))
                        .toList());
    }

    public List<Catalog.Subject> backupCatalog() {
        return repositories.catalog();
    }
}
