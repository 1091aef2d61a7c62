package dev.vt.control.framework.http;

/**
 * Handles one call. Runs on the connection's virtual thread and may block. Throws {@code ProblemException} to refuse.
 */
@FunctionalInterface
public interface Handler {
    Reply handle(Call call);
}
