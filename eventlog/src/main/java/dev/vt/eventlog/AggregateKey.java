package dev.vt.eventlog;

/** Identifies an aggregate by its type, for example {@code env}, and its id. */
public record AggregateKey(String type, String id) {}
