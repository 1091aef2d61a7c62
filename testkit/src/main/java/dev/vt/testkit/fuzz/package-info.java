/**
 * Fuzzes parsers of untrusted input with mutated seeds: a fixed number of inputs in tests, and more with {@code ./dev
 * fuzz}.
 */
@NullMarked
package dev.vt.testkit.fuzz;

import org.jspecify.annotations.NullMarked;
