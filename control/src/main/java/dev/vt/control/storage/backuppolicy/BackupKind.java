package dev.vt.control.storage.backuppolicy;

import dev.vt.control.framework.http.Access;

/** The kinds of resource that have a backup policy. */
public enum BackupKind {
    VOLUME("volume", "volumes", "/v1/orgs/{org_id}/volumes/{volume_id}"),
    VM("VM", "vms", "/v1/vms/{vm_id}"),
    SITE("site environment", "sites", "/v1/orgs/{org_id}/site-envs/{site_env_id}"),
    /** Appears only in the overview. Its policy is a part of the cluster configuration. */
    DATABASE("database", "volumes", "/v1/orgs/{org_id}/databases/{database_id}");

    private final String noun;
    private final String plural;
    private final String path;

    BackupKind(String noun, String plural, String path) {
        this.noun = noun;
        this.plural = plural;
        this.path = path;
    }

    String noun() {
        return noun;
    }

    String path() {
        return path;
    }

    String scope(String verb) {
        return plural + ":" + verb;
    }

    Access access(String verb) {
        return this == VM ? Access.operator(scope(verb)) : Access.org(scope(verb));
    }

    /** Returns a command line for a hint, such as {@code vt vms backups drill db}. */
    String command(String verb, String name) {
        return String.join(" ", "vt", plural, "backups", verb, name);
    }
}
