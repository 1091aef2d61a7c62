package dev.vt.cli.command;

/** A section of {@code vt help --all}. Sections are printed in declaration order. */
public enum HelpGroup {
    GET_STARTED("Get started"),
    DEPLOY("Deploy apps"),
    INSPECT("Inspect and debug"),
    ORGANIZE("Organize apps"),
    NETWORKING("Networking"),
    STORAGE("Storage"),
    VMS("Standalone VMs"),
    SITES("WordPress sites"),
    ACCESS("Users and audit"),
    CLUSTER("Operate the cluster"),
    ROLES("Run on a cluster machine"),
    CLIENT("Client");

    private final String title;

    HelpGroup(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }
}
