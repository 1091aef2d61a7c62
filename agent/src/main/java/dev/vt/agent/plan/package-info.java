/** The node plan: parsing, validation, application, and the saved copy that lets a node run without servers. */
@NullMarked
package dev.vt.agent.plan;

import org.jspecify.annotations.NullMarked;
