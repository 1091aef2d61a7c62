/** Output formatting: tables, receipts, errors, progress and confirmation prompts. */
@NullMarked
package dev.vt.cli.output;

import org.jspecify.annotations.NullMarked;
