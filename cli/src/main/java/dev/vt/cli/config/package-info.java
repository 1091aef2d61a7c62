/** The client's files: settings, contexts and credentials. */
@NullMarked
package dev.vt.cli.config;

import org.jspecify.annotations.NullMarked;
