package dev.vt.control.compute.vm.state;

import java.util.Locale;

/** The desired state of a VM. */
public enum VmDesired {
    RUNNING,
    PAUSED,
    STOPPED;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @throws IllegalArgumentException if the word is not a desired state */
    public static VmDesired of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
