package dev.vt.simulation.history;

/** What the client knows for certain after a call. */
public sealed interface Outcome {
    /** The state of the register that was read or written. */
    record Seen(int version, String value) implements Outcome {}

    /** The set has the element, under this id. */
    record Added(String id) implements Outcome {}

    /** It had no effect, and will have none. */
    record Refused(String code) implements Outcome {}

    /** It may have taken effect, may do so at any later time, or may never. */
    record Unknown(String why) implements Outcome {}
}
