package dev.vt.control.compute.vm;

import java.util.Locale;

/** What people want a VM to do. */
public enum VmDesired {
    RUNNING,
    PAUSED,
    STOPPED;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @throws IllegalArgumentException for a word that is no desired state */
    static VmDesired of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
