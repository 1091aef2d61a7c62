/**
 * The parts that volume jobs and operations on VM disks share: the thread that runs a job, its result and status
 * report, and consistent copies of a disk that a guest is using.
 */
@NullMarked
package dev.vt.agent.diskjob;

import org.jspecify.annotations.NullMarked;
