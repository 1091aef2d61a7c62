package dev.vt.runtime;

/** The identity of a saved guest. A restored guest reports it in HELLO until it is assigned its own. */
public interface SavedGuest {
    /** The id of the instance or VM that was saved. */
    String guestId();

    /** The id of the boot that was saved. */
    String guestBootId();
}
