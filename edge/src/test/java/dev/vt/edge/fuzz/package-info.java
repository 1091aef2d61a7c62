/**
 * Fuzz tests of every parser that reads untrusted bytes. They run briefly with the other tests, and longer with
 * {@code ./dev fuzz}. The seeds are hexadecimal files in the {@code fuzz} resources; a failing input is printed so that
 * it can be added.
 */
@NullMarked
package dev.vt.edge.fuzz;

import org.jspecify.annotations.NullMarked;
