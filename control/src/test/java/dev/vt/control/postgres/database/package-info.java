@NullMarked
package dev.vt.control.postgres.database;

import org.jspecify.annotations.NullMarked;
