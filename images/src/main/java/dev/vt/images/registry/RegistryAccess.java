package dev.vt.images.registry;

/** The permissions of an authenticated caller. */
public interface RegistryAccess {
    enum Action {
        PULL,
        PUSH,
        DELETE
    }

    /**
     * The principal that makes a change.
     *
     * @param type for example {@code user}
     */
    record Author(String type, String id) {}

    /** @param repository path below the host, for example {@code acme/web} */
    boolean allows(String repository, Action action);

    Author author();

    /**
     * Whether the caller may pull deleted but retained content by digest. Nodes may, because releases still reference
     * it.
     */
    boolean pullsDeleted();
}
