package dev.vt.control.compute.exec;

/** The result of a client's attempt to connect with a token. */
sealed interface ExecConnection {
    record Granted(ExecRequest request) implements ExecConnection {}

    /** The token is wrong, used or expired. */
    record Refused() implements ExecConnection {}

    /**
     * No leader answered in time, so nothing runs. The grant may have been consumed.
     *
     * @param code an API error code
     */
    record Unavailable(String code) implements ExecConnection {}
}
