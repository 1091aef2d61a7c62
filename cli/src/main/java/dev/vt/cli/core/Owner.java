package dev.vt.cli.core;

/** The parents of a resource. An ID is empty if the resource has no such parent. */
public record Owner(String orgId, String projectId, String appId, String envId) {
    /** @param field {@code org}, {@code project}, {@code app} or {@code env} */
    public String id(String field) {
        return switch (field) {
            case "org" -> orgId;
            case "project" -> projectId;
            case "app" -> appId;
            default -> envId;
        };
    }
}
