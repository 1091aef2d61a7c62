/**
 * The cloud-init user data and the ISO of a VM that boots by firmware.
 *
 * <p>User data is a secret (ADR 227). Events and plans hold only its id. The content is an encrypted side record, which is given only to
 * a node whose plan names it, and is deleted once no VM or template refers to it.
 */
@NullMarked
package dev.vt.control.compute.vm.guest;

import org.jspecify.annotations.NullMarked;
