package dev.vt.eventlog.apply;

import dev.vt.eventlog.Owner;

/**
 * The current state of an aggregate.
 *
 * @param seq the sequence of its latest event; 0 if it never existed
 * @param owner the owner in its first event
 */
record AggregateHead(int seq, boolean alive, Owner owner) {
    static final AggregateHead ABSENT = new AggregateHead(0, false, Owner.NONE);
}
