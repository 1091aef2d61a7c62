/** The {@code --wait} support of commands that start a rollout: follows its progress and reports the outcome. */
@NullMarked
package dev.vt.cli.rollout;

import org.jspecify.annotations.NullMarked;
