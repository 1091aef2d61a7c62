package dev.vt.control.sites.site;

/** The state of a site or environment. Only jobs change it. */
public enum SiteState {
    CREATING,
    ACTIVE,
    /** The content is being copied from another environment, or to another host. */
    CLONING,
    DEPLOYING,
    RESTORING,
    DELETING,
    /** The creation failed, or a job ended without confirming the state of the host. A reset makes it active. */
    FAILED
}
