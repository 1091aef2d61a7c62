/**
 * A {@link dev.vt.runtime.VmDriver} that runs containers, for development and for hosts without virtualisation.
 * Containers share the host's kernel: isolation is {@code namespaces (weak)}, and a node runs them only if its operator
 * allows it.
 *
 * <pre>
 * create: directories, uid range ──────► vt-container ─► crun|runc create      start: crun|runc start
 *         {@code <state>/<id>/vm.json}      │ private mounts         └► {@code <run>/<id>/process}
 *                                └ image ro ◄ overlay ► scratch, volumes, control.sock
 * </pre>
 *
 * <p>A container runs the same init as a VM. Init listens on the inherited {@code control.sock}, so no process sits
 * between the agent and the container, and a restarted agent reconnects.
 *
 * <p>The host's kernel mounts only file systems that vt built on this host: the root image, an empty scratch disk, and
 * volumes that only containers have used. Any other volume is converted first ({@link dev.vt.runtime.HostVolumes}, ADR
 * 192).
 *
 * <p><b>Architecture Invariant:</b> no host path, socket or device is visible in a container, and no container user is
 * a host user.
 */
@NullMarked
package dev.vt.runtime.container;

import org.jspecify.annotations.NullMarked;
