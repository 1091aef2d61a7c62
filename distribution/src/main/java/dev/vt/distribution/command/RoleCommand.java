package dev.vt.distribution.command;

import java.util.Collection;

/** A runnable command of a role. picocli fills in its fields before either method is called. */
public interface RoleCommand {
    /**
     * Adds the problems that picocli cannot detect, such as conflicting flags. It is called even if parsing failed, so that
     * all problems are reported together; a required field may therefore be unset.
     */
    default void validate(Collection<String> problems) {}

    /** Runs the command in the calling thread, if there were no problems, and returns its exit code. */
    int run();
}
