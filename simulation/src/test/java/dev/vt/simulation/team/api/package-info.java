/** The public HTTP API, as the members of one org use it. */
package dev.vt.simulation.team.api;
