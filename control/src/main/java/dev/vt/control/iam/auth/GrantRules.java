package dev.vt.control.iam.auth;

import dev.vt.control.framework.http.Endpoint;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The operations that a grant on a project, app, environment or site can allow. Any other operation needs its scope on the whole org.
 *
 * <p>Before you add an operation, check that it neither changes nor returns anything outside the resources that the request names by id.
 */
final class GrantRules {
    /** What the caller's grants must contain. */
    enum Rule {
        /** Every resource in the path. */
        INSIDE,
        /** Every resource in the path, unless it is a parent of a granted resource. An app's environments share its releases. */
        PARENT,
        /** The resource in the body field {@link #parentField}, below which the operation creates another. */
        CREATE,
        /** Anything: the handler limits the response to {@code OrgScope.reach}. */
        FILTERED,
        /** Any site: the operation stores a temporary file, which only its hash identifies. */
        UPLOAD
    }

    private static final String INSIDE = """
            apps.delete apps.delete_cascade apps.plan_deletion apps.update
            attachments.create attachments.delete attachments.get attachments.list attachments.replace
            backups.create backups.get backups.list backups.verify
            certificates.get certificates.list certificates.manage certificates.renew certificates.upload
            databases.attach databases.backup databases.delete databases.detach databases.drill databases.get databases.import
            databases.password databases.resize databases.restore databases.upgrade
            deploy_approvals.approve deploy_approvals.create deploy_approvals.get deploy_approvals.list deploy_approvals.override
            deploy_approvals.reject
            databases.add_standby databases.remove_standby databases.switchover
            databases.activity databases.configure databases.rotate
            deploys.create deploys.get deploys.list
            egress.get egress.set
            endpoints.list
            envs.create envs.delete envs.delete_cascade envs.get envs.plan_deletion envs.status envs.update
            exec_sessions.create exec_sessions.get exec_sessions.resume exec_sessions.revoke
            hostnames.default
            instances.get instances.list instances.restart
            ipv4.disable ipv4.enable ipv4.get
            jobs.cancel jobs.get jobs.log jobs.timeline
            logs.list logs.stream
            moves.cancel moves.get
            network_policies.create network_policies.delete network_policies.get network_policies.list
            plans.create
            port_forwards.create
            preview_policies.get previews.delete previews.get previews.list previews.up
            processes.list
            project_statements.csv project_statements.get
            projects.delete projects.delete_cascade projects.plan_deletion projects.update
            restarts.create
            restores.get
            rollbacks.create
            routes.create routes.delete routes.get routes.list routes.update
            scale.get scale.set
            schedules.list
            secrets.confirm_none secrets.copy secrets.diff secrets.get secrets.import secrets.preview secrets.rollback
            secrets.rotate secrets.set secrets.versions
            site_backup_drills.create site_backup_drills.get
            site_backup_policies.get site_backup_policies.update
            site_backup_schedules.get site_backup_schedules.update
            site_backups.cleanup site_backups.create site_backups.download site_backups.get
            site_domains.check site_domains.create site_domains.delete site_domains.get site_domains.make_primary
            site_envs.add_rules site_envs.add_ssh_key site_envs.check_drift site_envs.configure site_envs.create
            site_envs.delete site_envs.deploy site_envs.deploy_key site_envs.export_database site_envs.get
            site_envs.get_drift_check site_envs.health_check site_envs.import site_envs.list_ssh_keys site_envs.login
            site_envs.logs site_envs.preview_promotion site_envs.preview_restore site_envs.promote
            site_envs.purge_caches site_envs.refresh site_envs.remove_rules site_envs.remove_ssh_key site_envs.reset
            site_envs.restore site_envs.reveal_credentials site_envs.rollback site_envs.set_expiry site_envs.update
            site_envs.updates site_envs.wp
            site_releases.get site_releases.list
            site_uptime.update
            sites.delete sites.get
            snapshots.create snapshots.delete snapshots.download snapshots.get snapshots.list
            tasks.cancel tasks.create tasks.get tasks.list tasks.output
            usage_history.env
            volume_backup_drills.create volume_backup_drills.get
            volume_backup_policies.get volume_backup_policies.update
            volumes.adopt volumes.delete volumes.get volumes.move volumes.resize volumes.undelete volumes.update
            volumes.prepare volumes.upload
            """;

    private static final String PARENT = """
            apps.get envs.list images.inspect orgs.get projects.get releases.create releases.diff releases.get
            releases.list
            """;

    private static final String FILTERED = """
            apps.list databases.list envs.list_in_org envs.statuses events.list events.stream exec_sessions.list jobs.list
            moves.list preview_policies.list projects.list restores.list routes.list_in_org
            site_backups.list site_domains.list site_envs.list site_outages.list site_uptime.list
            site_versions.list sites.list sites.overview volumes.list
            """;

    private static final String UPLOAD = "site_uploads.add_part site_uploads.create";

    private static final Map<String, String> PARENT_FIELDS = Map.of(
            "apps.create",
            "project_id",
            "databases.create",
            "project_id",
            "restores.create",
            "backup_id",
            "volumes.create",
            "env_id");

    static final Map<String, Rule> BY_OPERATION = Stream.of(
                    entries(Rule.INSIDE, INSIDE),
                    entries(Rule.PARENT, PARENT),
                    entries(Rule.FILTERED, FILTERED),
                    entries(Rule.UPLOAD, UPLOAD),
                    PARENT_FIELDS.keySet().stream().map(operation -> Map.entry(operation, Rule.CREATE)))
            .flatMap(Function.identity())
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    private GrantRules() {}

    static Optional<Rule> of(Endpoint endpoint) {
        return Optional.ofNullable(BY_OPERATION.get(endpoint.operation()));
    }

    static Optional<String> parentField(Endpoint endpoint) {
        return Optional.ofNullable(PARENT_FIELDS.get(endpoint.operation()));
    }

    private static Stream<Map.Entry<String, Rule>> entries(Rule rule, String operations) {
        return Stream.of(operations.strip().split("\\s+")).map(operation -> Map.entry(operation, rule));
    }
}
