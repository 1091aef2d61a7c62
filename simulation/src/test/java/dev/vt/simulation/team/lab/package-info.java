/** An installation in one process: the real server and real agents, on simulated hosts and a simulated clock. */
package dev.vt.simulation.team.lab;
