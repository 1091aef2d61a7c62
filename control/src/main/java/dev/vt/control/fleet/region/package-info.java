/**
 * Regions: named groups of nodes, edges and servers in one location. A region exists as long as a machine has its name;
 * it has no record of its own.
 */
@NullMarked
package dev.vt.control.fleet.region;

import org.jspecify.annotations.NullMarked;
