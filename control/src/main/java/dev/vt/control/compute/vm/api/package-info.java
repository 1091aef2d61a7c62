/**
 * The HTTP endpoints of VMs, their disk operations and templates, and the feature that registers them with the views
 * and reconcilers.
 */
@NullMarked
package dev.vt.control.compute.vm.api;

import org.jspecify.annotations.NullMarked;
