/** The performance benchmarks. Each is a main class that prints the machine's load with its figures. */
@NullMarked
package dev.vt.bench;

import org.jspecify.annotations.NullMarked;
