package dev.vt.cli.core;

import java.util.List;

/** Formats the names of resources and resource types for messages. */
public final class Names {
    private static final int MAX_LISTED = 10;

    private Names() {}

    /** Returns the plural of a resource type. */
    public static String plural(String type) {
        if (type.equals("ipam")) {
            return type;
        }
        return type.endsWith("cy") || type.endsWith("ty")
                ? type.substring(0, type.length() - 1) + "ies"
                : type + (type.endsWith("s") ? "es" : "s");
    }

    /** Returns the command of a resource type without {@code vt}, such as {@code routes} or {@code vms disks}. */
    public static String command(String type) {
        return switch (type) {
            case "site-host" -> "sites hosts";
            case "site-env" -> "sites envs";
            case "hostname-reservation" -> "routes reservations";
            case "exec-session" -> "instances sessions";
            case "database" -> "postgres";
            case "preview" -> "preview";
            case "trust-rule" -> "orgs trust-rules";
            case "job" -> "sites jobs";
            case "sso-provider", "sso-identity" -> "users " + plural(type);
            case "group-mapping" -> "orgs group-mappings";
            case "deploy-approval" -> "deploys approvals";
            case "policy" -> "placement policies";
            case "endpoint" -> "routes endpoints";
            case "network-policy" -> "envs network-policies";
            case "token", "pool" -> "nodes " + plural(type);
            case "backup", "restore" -> "volumes " + plural(type);
            case "orphan", "ipam" -> "cluster " + plural(type);
            case "disk", "network", "template", "operation" -> "vms " + plural(type);
            case "snapshot", "move" -> "volumes " + plural(type);
            case "member", "role", "grant", "service-principal" -> "orgs " + plural(type);
            default -> plural(type);
        };
    }

    /** Joins the first few names with commas, and counts the rest. */
    public static String some(List<String> names) {
        int rest = names.size() - MAX_LISTED;
        return rest <= 0
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, MAX_LISTED)) + " and " + rest + " more";
    }
}
