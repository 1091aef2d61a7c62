/** What must hold whatever the team does. A rule that is broken throws a {@code Violation}. */
package dev.vt.simulation.team.rule;
