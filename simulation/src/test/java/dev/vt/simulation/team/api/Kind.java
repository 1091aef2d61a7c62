package dev.vt.simulation.team.api;

import java.util.Locale;
import java.util.stream.Stream;

/** A resource type: the path parameter that names one, and the operation that lists them. */
public enum Kind {
    PROJECT("projects"),
    APP("apps"),
    ENV("env_id", "envs.list_in_org"),
    RELEASE("releases"),
    DEPLOY("deploys"),
    DEPLOY_APPROVAL("deploy_approvals"),
    INSTANCE("instances"),
    TASK("tasks"),
    ROUTE("route_id", "routes.list_in_org"),
    NETWORK_POLICY("network_policies"),
    PREVIEW("previews"),
    DATABASE("databases"),
    VOLUME("volumes"),
    ATTACHMENT("attachments"),
    SNAPSHOT("snapshots"),
    BACKUP("backups"),
    VOLUME_MOVE("moves"),
    VM("vms"),
    VM_SNAPSHOT("snapshot_id", "vm_snapshots.list"),
    VM_BACKUP("vm_backups"),
    OPERATION("operations"),
    TEMPLATE("templates"),
    DISK("disks"),
    PLACEMENT_POLICY("placement_policies"),
    NODE("nodes"),
    USER("users"),
    MEMBER("members"),
    GRANT("grants"),
    ROLE("roles"),
    PRINCIPAL("service_principals"),

    TOKEN("tokens"),
    TRUST_RULE("trust_rules"),
    EXEC("exec_sessions");

    public final String parameter;
    public final String list;

    Kind(String resources) {
        this.parameter = name().toLowerCase(Locale.ROOT) + "_id";
        this.list = resources + ".list";
    }

    Kind(String parameter, String list) {
        this.parameter = parameter;
        this.list = list;
    }

    public static Kind of(String parameter) {
        return Stream.of(values())
                .filter(kind -> kind.parameter.equals(parameter))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(parameter));
    }
}
