/** {@code vt sites jobs}, and the flags with which other commands wait for the job that they queue. */
@NullMarked
package dev.vt.cli.site.job;

import org.jspecify.annotations.NullMarked;
