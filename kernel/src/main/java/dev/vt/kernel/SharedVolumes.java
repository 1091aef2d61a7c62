package dev.vt.kernel;

/** The names and limits of shared volumes, on which the manifest, the scheduler and the agent agree (ADR 244). */
public final class SharedVolumes {
    /** The process that vt adds to an environment with shared volumes. It holds their devices and serves their files. */
    public static final String SERVER = "vt-volumes";

    /** Followed by its name, the path of a whole volume from which bind mounts are taken. */
    public static final String ROOT = "/.vt/volumes/";

    /** The driver capability that the server and the processes with only private bind mounts require. */
    public static final String BINDS_CAPABILITY = "volume_binds";

    /** The driver capability that exactly the processes which mount a shared volume require. */
    public static final String CLIENT_CAPABILITY = "shared_volumes";

    /** Every driver has this many disk slots for volumes. */
    public static final int MAX_SHARED = 3;

    /** One slot holds the kernel's NFS modules. */
    public static final int MAX_PRIVATE_OF_SHARER = MAX_SHARED - 1;

    private SharedVolumes() {}
}
