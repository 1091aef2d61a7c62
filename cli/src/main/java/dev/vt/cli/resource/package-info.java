/**
 * The generic commands that list, describe, create, update and delete any resource, driven by its
 * {@link dev.vt.cli.resource.ResourceType}.
 */
@NullMarked
package dev.vt.cli.resource;

import org.jspecify.annotations.NullMarked;
