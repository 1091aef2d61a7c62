/** {@code vt postgres}: managed PostgreSQL databases. */
@NullMarked
package dev.vt.cli.postgres;

import org.jspecify.annotations.NullMarked;
