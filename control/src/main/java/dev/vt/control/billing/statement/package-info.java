/** Monthly statements. They are not stored: each is a pure function of a month's usage and its price list. */
@NullMarked
package dev.vt.control.billing.statement;

import org.jspecify.annotations.NullMarked;
