package dev.vt.control.postgres;

import dev.vt.control.apps.AppsDomain;
import dev.vt.control.apps.secret.SecretWriter;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.compute.ComputeDomain;
import dev.vt.control.deploy.deletion.ProjectDatabases;
import dev.vt.control.deploy.rollout.DeployFeature;
import dev.vt.control.deploy.rollout.Deploys;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.network.policy.NetworkPolicies;
import dev.vt.control.postgres.api.DatabaseBackupStatus;
import dev.vt.control.postgres.api.DatabaseContents;
import dev.vt.control.postgres.api.DatabaseFeature;
import dev.vt.control.postgres.api.TemporaryForks;
import dev.vt.control.postgres.archive.Archives;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.postgres.lifecycle.DatabaseReferences;
import dev.vt.control.postgres.lifecycle.DatabaseRegions;
import dev.vt.control.postgres.lifecycle.LostDatabases;
import dev.vt.control.postgres.lifecycle.Services;
import dev.vt.control.storage.StorageDomain;
import dev.vt.control.storage.volumebackup.BackupStores;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** Wires the postgres domain. */
public record PostgresDomain(
        List<Feature> features,
        TemporaryForks forks,
        ProjectDatabases contents,
        LostDatabases lost,
        DatabaseBackupStatus backups) {
    /** Returns the roles and passwords with which an environment, given by its id, connects to its databases. */
    public static Function<String, List<String>> logins(ClusterDomain cluster) {
        return new Databases(cluster.context.state(), cluster.keys, cluster.context.random())::loginsOf;
    }

    public static DatabaseRegions regions(ClusterDomain cluster, StorageDomain storage) {
        return new DatabaseRegions(
                new Databases(cluster.context.state(), cluster.keys, cluster.context.random()), storage.volumes);
    }

    public static PostgresDomain of(
            ClusterDomain cluster,
            AppsDomain apps,
            ComputeDomain compute,
            StorageDomain storage,
            DeployFeature deploys,
            DatabaseReferences references,
            Path dataDir) {
        ServerContext context = cluster.context;
        Databases databases = new Databases(context.state(), cluster.keys, context.random());
        BackupStores stores = BackupStores.of(
                () -> cluster.config.get().backup().stores(), apps.secretDelivery::bundle, cluster.store, cluster.keys);
        Services services = new Services(
                context,
                cluster.config,
                databases,
                new Archives(stores, databases, dataDir.resolve("database-transfer"), context),
                apps,
                new SecretWriter(context.state(), cluster.keys, context.random()),
                deploys,
                new Nodes(context.state(), context.system()),
                compute.instances,
                compute.placement.statuses(),
                compute.commands,
                storage.volumes,
                references);
        List<Feature> features = List.of(
                new DatabaseFeature(services, new NetworkPolicies(context.state()), new Deploys(context.state())));
        return new PostgresDomain(
                features,
                new TemporaryForks(services),
                new DatabaseContents(services),
                new LostDatabases(services),
                new DatabaseBackupStatus(services));
    }
}
