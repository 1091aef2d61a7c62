/** The checks of {@code vt cluster doctor}: voters, nodes, disks, ports, clocks, versions, backups and redundancy, each with a fix. */
@NullMarked
package dev.vt.control.fleet.doctor;

import org.jspecify.annotations.NullMarked;
