/** Adds and tests a backup store, issues recovery files, and keeps the documents current that they decrypt (ADR 231). */
@NullMarked
package dev.vt.control.storage.storesetup;

import org.jspecify.annotations.NullMarked;
