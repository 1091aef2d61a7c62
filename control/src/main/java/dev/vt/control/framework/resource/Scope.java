package dev.vt.control.framework.resource;

import dev.vt.eventlog.Owner;
import java.util.Objects;

/** A level of the tenant hierarchy. Every resource belongs to the cluster, or to one org, project, app or environment. */
public enum Scope {
    /** Has no owner ids. Only operators reach its resources. */
    CLUSTER("cluster", "cluster"),
    ORG("org", "org"),
    PROJECT("project", "project"),
    APP("app", "app"),
    ENV("env", "environment");

    private final String aggregateType;
    private final String label;

    Scope(String aggregateType, String label) {
        this.aggregateType = aggregateType;
        this.label = label;
    }

    /** Returns the name of the field and column that holds the id of this level. */
    public String idField() {
        return aggregateType + "_id";
    }

    String label() {
        return label;
    }

    /** Returns the word for an aggregate type in messages. */
    static String label(String aggregateType) {
        return aggregateType.equals(ENV.aggregateType) ? ENV.label : aggregateType.replace('_', ' ');
    }

    /** Returns what follows a resource type in the scope of a name claim. */
    String claimSuffix(Owner owner) {
        return this == CLUSTER ? "" : ":" + id(owner);
    }

    private String id(Owner owner) {
        return Objects.requireNonNull(
                switch (this) {
                    case CLUSTER -> throw new IllegalStateException("the cluster is no owner");
                    case ORG -> owner.orgId();
                    case PROJECT -> owner.projectId();
                    case APP -> owner.appId();
                    case ENV -> owner.envId();
                });
    }
}
