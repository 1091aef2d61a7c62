/** Commands for statements, prices and budgets, and the monthly cost that plans show. */
@NullMarked
package dev.vt.cli.billing;

import org.jspecify.annotations.NullMarked;
