package dev.vt.control.cluster.config;

import dev.vt.control.cluster.config.section.AcmeSection;
import dev.vt.control.cluster.config.section.AlertsSection;
import dev.vt.control.cluster.config.section.BackupSection;
import dev.vt.control.cluster.config.section.CertificatesSection;
import dev.vt.control.cluster.config.section.CiSection;
import dev.vt.control.cluster.config.section.DetectionSection;
import dev.vt.control.cluster.config.section.EdgeSection;
import dev.vt.control.cluster.config.section.HaSection;
import dev.vt.control.cluster.config.section.KernelSection;
import dev.vt.control.cluster.config.section.LimitsSection;
import dev.vt.control.cluster.config.section.LogsSection;
import dev.vt.control.cluster.config.section.NetworkSection;
import dev.vt.control.cluster.config.section.PostgresSection;
import dev.vt.control.cluster.config.section.RaftSection;
import dev.vt.control.cluster.config.section.RegistrySection;
import dev.vt.control.cluster.config.section.RetentionSection;
import dev.vt.control.cluster.config.section.SchedulerSection;
import dev.vt.control.cluster.config.section.SitesSection;
import dev.vt.control.cluster.config.section.StorageSection;

/** The cluster configuration as immutable records, one per section of the document. */
public record ClusterConfig(
        RaftSection raft,
        DetectionSection detection,
        SchedulerSection scheduler,
        HaSection ha,
        NetworkSection network,
        EdgeSection edge,
        StorageSection storage,
        BackupSection backup,
        RetentionSection retention,
        LogsSection logs,
        KernelSection kernel,
        RegistrySection registry,
        CertificatesSection certificates,
        AcmeSection acme,
        CiSection ci,
        LimitsSection limits,
        PostgresSection postgres,
        SitesSection sites,
        AlertsSection alerts) {
    /** The configuration before any revision is set. */
    public static final ClusterConfig DEFAULT = ConfigSchema.defaults();
}
