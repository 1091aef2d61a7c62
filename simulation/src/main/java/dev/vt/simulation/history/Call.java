package dev.vt.simulation.history;

/** A client's request. */
public sealed interface Call {
    /** The register or set element. Calls with different keys are independent. */
    String key();

    /** Reads a register. */
    record Read(String key, Consistency consistency) implements Call {}

    /**
     * Sets a register to {@code value} and increments its version, if the version is {@code expected}.
     *
     * @param value unique to this call, so that a read identifies its writer
     */
    record CompareAndSet(String key, int expected, String value) implements Call {}

    /** Adds an element to the set. Calls with the same key are retries of the same addition. */
    record Add(String key) implements Call {}

    /** The consistency that a read requested. */
    enum Consistency {
        LINEARIZABLE,
        SESSION
    }
}
