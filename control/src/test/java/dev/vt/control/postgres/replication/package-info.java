@NullMarked
package dev.vt.control.postgres.replication;

import org.jspecify.annotations.NullMarked;
