/**
 * The sections of the cluster configuration, one record each. A component is a key: {@link
 * dev.vt.control.cluster.config.section.Key} gives its default and range, and its Javadoc is its description in the
 * reference.
 */
@NullMarked
package dev.vt.control.cluster.config.section;

import org.jspecify.annotations.NullMarked;
