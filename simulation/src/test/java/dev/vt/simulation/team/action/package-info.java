/** What the team does: one action for each mutating operation of the API, or a reason why there is none. */
package dev.vt.simulation.team.action;
