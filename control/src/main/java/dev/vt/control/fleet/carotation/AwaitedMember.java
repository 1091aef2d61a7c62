package dev.vt.control.fleet.carotation;

/**
 * A member that is not yet up to date with the active CAs.
 *
 * @param kind {@code server}, {@code node} or {@code edge}
 */
record AwaitedMember(String kind, String id, String name) {}
