/**
 * QEMU as a {@link dev.vt.runtime.VmDriver}: KVM where a real guest ran on it, else software
 * emulation, which works everywhere (RT13, RT14).
 *
 * <pre>
 * create: directories, uid, control group ─► launch.sh ─► qemu -S       start: QMP cont
 *         {@code <state>/<id>/vm.json}       {@code <run>/<id>/process}
 * guest powers off or the VMM is told to ─► SHUTDOWN event ─► console kept ─► quit
 * </pre>
 *
 * <p>A VM can also start where a template of its shape was saved (docs/adr/0045):
 *
 * <pre>
 * template boots, HELLO ─► stop, migrate to a socket of ours ─► trial restore, HELLO ─► {@code <templates>/<shape>.state, .json}
 * restore: launch.sh opens the state as descriptor 3 ─► qemu -S -incoming fd:3      resume: QMP cont
 * </pre>
 *
 * <p>or has been restored before anybody needed it (docs/adr/0145):
 *
 * <pre>
 * restoreStandby: as restore, with nothing behind its disks ─► HELLO, rehearsal ─► stop      takeStandby: files handed over, put behind the disks
 * </pre>
 *
 * <p>VMs with a disk of their own are {@code q35} machines that boot it by firmware. Any VM can be saved and go on as another, or on another host
 * (docs/adr/0080):
 *
 * <pre>
 * snapshot: QMP stop ─► state to a socket of ours, disks copied ─► cont       restore: as above
 * migrate:  source's QEMU ─► socket ─► {@link dev.vt.runtime.qemu.Tunnel} ═══ the caller's connection ═══ Tunnel ─► socket ─► target's QEMU
 * </pre>
 *
 * <p>QEMU pauses instead of leaving when the guest ends, so the last console bytes can still be read; the driver, or the
 * next one that adopts the VM, ends it. Every QEMU has its own session, jail (docs/adr/0162), empty network (docs/adr/0168), uid and control
 * group and gets kernel, disks and taps as open descriptors. Sockets are bound relative to the VM's run directory.
 *
 * <p><b>Architecture Invariant:</b> no disk, kernel or socket path reaches QEMU's command line, and nothing secret does.
 */
@NullMarked
package dev.vt.runtime.qemu;

import org.jspecify.annotations.NullMarked;
