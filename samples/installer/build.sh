#!/usr/bin/env bash
# Builds guest/build/samples/installer.iso, which waits at an ISOLINUX prompt. Typing "install" makes the first disk bootable.
# Needs binutils, isolinux, syslinux-common and xorriso.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../.."
source scripts/common.sh

build() {
  local work=$1
  mkdir "$work/cd"
  as --32 -o "$work/install.o" samples/installer/install.s
  ld -m elf_i386 -Ttext 0x7c00 -e 0x7c00 --oformat binary -o "$work/cd/install.bin" "$work/install.o"
  cp /usr/lib/ISOLINUX/isolinux.bin /usr/lib/syslinux/modules/bios/ldlinux.c32 "$work/cd"
  cat >"$work/cd/isolinux.cfg" <<CONFIG
SERIAL 0
SAY This is the sample installer. Type install and press Enter.
PROMPT 1
DEFAULT none
LABEL install
  BOOT install.bin
CONFIG
  xorriso -as mkisofs -quiet -b isolinux.bin -no-emul-boot -boot-load-size 4 -boot-info-table -o "$work/installer.iso" "$work/cd" 2>/dev/null
}

built=$(fixture installer build samples/installer/install.s /usr/lib/ISOLINUX/isolinux.bin)
publish "$built/installer.iso" guest/build/samples/installer.iso
