/**
 * The cluster's price lists. A list applies to whole months, from its first until that of the next list, so a statement
 * has one currency and one price per meter. The prices of a past month cannot change.
 */
@NullMarked
package dev.vt.control.billing.price;

import org.jspecify.annotations.NullMarked;
