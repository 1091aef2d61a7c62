#!/usr/bin/env bash
# samples/disk/build.sh: a disk as Debian publishes them for clouds (GPT, EFI partition, GRUB, cloud-init, netplan), in qcow2, in the OCI layout
# guest/build/samples/disk as the tag debian. Needs root, mmdebstrap, fdisk, mtools, qemu-utils, umoci and a mirror of Debian.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../.."
source scripts/common.sh

build() {
  local work=$1/work root=$1/work/root disk=$1/work/disk root_uuid packages efi apt_source
  mkdir "$work"
  apt_source=$(debian_source bookworm)
  root_uuid=$(cat /proc/sys/kernel/random/uuid)

  packages=linux-image-cloud-amd64,systemd-sysv,dbus,udev,cloud-init,cloud-guest-utils,fdisk,e2fsprogs,netplan.io,systemd-resolved,libnss-resolve,iproute2,openssh-server,qemu-guest-agent,sudo,shim-signed,grub-efi-amd64-signed
  # shellcheck disable=SC2016
  TMPDIR=$work unshare --mount --propagation private \
    mmdebstrap --quiet --mode=root --variant=minbase --include=$packages --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/doc/*' \
    --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
    --customize-hook='rm -f "$1"/etc/hostname "$1"/etc/resolv.conf "$1"/etc/ssh/ssh_host_* && : > "$1/etc/machine-id"' \
    --customize-hook='chroot "$1" systemctl enable systemd-networkd' bookworm "$root" "$apt_source"
  mkdir -p "$root/boot/grub"
  printf 'UUID=%s / ext4 errors=remount-ro 0 1\n' "$root_uuid" >"$root/etc/fstab"
  cat >"$root/boot/grub/grub.cfg" <<GRUB
linux /vmlinuz root=UUID=$root_uuid ro console=ttyS0
initrd /initrd.img
boot
GRUB

  # The EFI partition as grub-install makes it for removable disks.
  truncate -s 3G "$disk"
  printf 'label: gpt\nstart=2048, size=65536, type=uefi\nstart=67584, type=linux\n' | sfdisk --quiet "$disk"
  efi=$disk@@1M
  mformat -i "$efi" -T 65536 -h 16 -s 63 ::
  mmd -i "$efi" ::/EFI ::/EFI/BOOT ::/EFI/debian
  mcopy -i "$efi" "$root/usr/lib/shim/shimx64.efi.signed" ::/EFI/BOOT/BOOTX64.EFI
  mcopy -i "$efi" "$root/usr/lib/grub/x86_64-efi-signed/grubx64.efi.signed" ::/EFI/BOOT/grubx64.efi
  # shellcheck disable=SC2016
  printf 'search.fs_uuid %s root\nset prefix=($root)/boot/grub\nconfigfile $prefix/grub.cfg\n' "$root_uuid" | mcopy -i "$efi" - ::/EFI/debian/grub.cfg
  mke2fs -q -t ext4 -U "$root_uuid" -d "$root" -E offset=$((67584 * 512)) "$disk" $(((3 * 1024 - 34) * 1024))k

  qemu-img convert -c -O qcow2 "$disk" "$work/debian.qcow2"
  umoci init --layout "$work/layout"
  umoci new --image "$work/layout:debian"
  umoci insert --image "$work/layout:debian" "$work/debian.qcow2" /disk/debian.qcow2
  mv "$work/layout" "$1/layout"
  rm -rf --one-file-system "$work"
}

built=$(fixture disk build "$(renewed_every 30)")
publish "$built/layout" guest/build/samples/disk
