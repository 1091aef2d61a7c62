/**
 * A seeded test that does what a busy team does for months. A seed gives the {@link dev.vt.simulation.team.Step steps} of
 * one {@link dev.vt.simulation.team.Episode episode}; it does not fix the order of vt's threads.
 */
package dev.vt.simulation.team;
