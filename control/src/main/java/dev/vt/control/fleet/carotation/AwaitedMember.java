package dev.vt.control.fleet.carotation;

/**
 * A member that does not go by the authorities in force yet.
 *
 * @param kind {@code server}, {@code node} or {@code edge}
 */
record AwaitedMember(String kind, String id, String name) {}
