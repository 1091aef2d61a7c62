/**
 * Actors, which own all mutable state on a node. An actor is one virtual thread with one bounded mailbox.
 *
 * <p>An actor holds the newest desired state, compares it with the actual state, acts and reports. It waits only in
 * {@link dev.vt.agent.actor.Mailbox#take}, on a {@link dev.vt.agent.actor.Timeline}, so tests can control time.
 * {@link dev.vt.agent.actor.Supervisor} restarts an actor that throws, a limited number of times.
 */
@NullMarked
package dev.vt.agent.actor;

import org.jspecify.annotations.NullMarked;
