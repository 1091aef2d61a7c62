#!/usr/bin/env bash
# Builds a kernel bundle (runtime.md §6) from Debian's cloud kernel and vt-init, in guest/build/bundles/vtk-<kernel>-<init>-<build>,
# and points guest/build/bundle at it. Prints its path. The kernel package is downloaded once and never installed; the same
# package and sources give the same bytes. --refresh looks for a newer kernel.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
here=$PWD

kernel_meta=linux-image-cloud-amd64
# "module group", in the order of their insertion. What the control channel needs comes first; see guest/src/modules.h.
modules=(
  "drivers/virtio/virtio_ring base" "drivers/virtio/virtio base" "drivers/virtio/virtio_mmio base"
  "drivers/char/virtio_console virtio"
  "net/vmw_vsock/vsock vsock" "net/vmw_vsock/vmw_vsock_virtio_transport_common vsock" "net/vmw_vsock/vmw_vsock_virtio_transport vsock"
  "drivers/block/virtio_blk devices" "drivers/char/hw_random/virtio-rng devices"
  "net/core/failover devices" "drivers/net/net_failover devices" "drivers/net/virtio_net devices"
  "fs/overlayfs/overlay devices"
  "fs/squashfs/squashfs squashfs" "lib/libcrc32c erofs" "fs/erofs/erofs erofs"
)

# "module roles", likewise. Only guests with shared volumes get these, as a disk; see guest/src/nfs.c.
nfs_modules=(
  "net/sunrpc/sunrpc client server" "fs/nfs_common/grace client server" "fs/lockd/lockd client server"
  "fs/netfs/netfs client" "fs/fscache/fscache client" "fs/nfs/nfs client" "net/dns_resolver/dns_resolver client" "fs/nfs/nfsv4 client"
  "fs/nfs_common/nfs_acl server" "net/sunrpc/auth_gss/auth_rpcgss server" "fs/nfsd/nfsd server"
)

die() { echo "guest/bundle.sh: $*" >&2; exit 1; }

# copy_module MODULE DIRECTORY: copies a module uncompressed. Fails if it is built into the kernel.
copy_module() {
  local file=$module_root/kernel/$1.ko to=$2/${1##*/}.ko
  if [ -e "$file" ]; then
    install -m 0644 "$file" "$to"
  elif [ -e "$file.xz" ]; then
    xz -dc "$file.xz" > "$to"
  elif [ -e "$file.zst" ]; then
    zstd -dcq "$file.zst" > "$to"
  elif grep -q "/${1##*/}\.ko" "$module_root/modules.builtin"; then
    return 1
  else
    die "$kernel_release has no module $1"
  fi || die "cannot copy the module $1"
}

[ "$(uname -m)" = x86_64 ] || die "$(uname -m) is not supported: vt builds and runs VMs on x86-64 (amd64) only"

declare -A package_of=([apt-get]=apt [dpkg-deb]=dpkg [cpio]=cpio [zstd]=zstd [gzip]=gzip [xz]=xz-utils [lz4]=lz4 [od]=coreutils [jq]=jq [gensquashfs]=squashfs-tools-ng)
missing=()
for tool in "${!package_of[@]}"; do
  command -v "$tool" > /dev/null || missing+=("${package_of[$tool]}")
done
[ ${#missing[@]} -eq 0 ] || die "missing packages: ${missing[*]} (apt-get install ${missing[*]})"

init=$(./build.sh)
container=$here/build/vt-container
mkdir -p build/cache build/bundles
exec 9> build/.bundle-lock
flock 9

# ---- the kernel package, cached

deb=$(find build/cache -name 'linux-image-*-cloud-amd64_*.deb' | sort -V | tail -n 1)
if [ -z "$deb" ] || [ "${1:-}" = --refresh ]; then
  package=$(apt-cache depends "$kernel_meta" 2> /dev/null | awk '$1 == "Depends:" && $2 ~ /^linux-image-/ { print $2; exit }')
  [ -n "$package" ] || die "apt knows no $kernel_meta; run apt-get update"
  (cd build/cache && apt-get -qq download "$package" 2> download.err) || die "cannot download $package: $(tail -n 1 build/cache/download.err)"
  deb=$(find build/cache -name "${package}_*.deb" | sort -V | tail -n 1)
fi
[ -s "$deb" ] || die "no kernel package in build/cache"

# ---- a bundle is named by everything that goes into it

sha() { sha256sum "$1" | cut -d' ' -f1; }
init_version=$(sed -n 's/.*VT_INIT_VERSION "\(.*\)"/\1/p' src/version.h)
kernel_release=$(dpkg-deb -f "$deb" Package | sed 's/^linux-image-//')
kernel_version=$(dpkg-deb -f "$deb" Version)
build=$(printf '%s\n' "$(sha "$deb")" "$(sha "$init")" "$(sha "$container")" "$(sha bundle.sh)" | sha256sum | cut -c1-12)
name=vtk-${kernel_version%%-*}-$init_version-$build
out=$here/build/bundles/$name

if [ ! -e "$out/bundle.json" ]; then
  work=$(mktemp -d "$here/build/.bundle-XXXXXX")
  trap 'rm -rf "$work"' EXIT
  dpkg-deb -x "$deb" "$work/deb"
  result=$work/$name
  mkdir -p "$result"

  # The ELF kernel inside the bzImage: QEMU starts it by PVH without decompressing anything in the guest.
  image=$work/deb/boot/vmlinuz-$kernel_release
  field() { od -An -t "u$2" -j "$1" -N "$2" "$image" | tr -d ' '; }
  [ "$(field $((0x202)) 2)" -ge $((0x0208)) ] || die "$kernel_release is no bzImage with a payload"
  payload_at=$(( ($(field $((0x1f1)) 1) + 1) * 512 + $(field $((0x248)) 4) ))
  payload_size=$(field $((0x24c)) 4)
  dd if="$image" of="$work/payload" bs=1M iflag=skip_bytes,count_bytes skip="$payload_at" count=$((payload_size - 4)) status=none
  case $(od -An -t x1 -N 4 "$work/payload" | tr -d ' ') in
    02214c18) lz4 -dcq "$work/payload" > "$result/vmlinux" ;;
    28b52ffd) zstd -dcq "$work/payload" > "$result/vmlinux" ;;
    1f8b*) gzip -dcq "$work/payload" > "$result/vmlinux" ;;
    *) die "$kernel_release is compressed in a way this script does not know" ;;
  esac
  [ "$(od -An -t x1 -N 4 "$result/vmlinux" | tr -d ' ')" = 7f454c46 ] || die "the payload of $kernel_release is no ELF file"
  cp "$image" "$result/bzImage"

  # Debian 13 has the modules below /usr.
  module_root=$work/deb/usr/lib/modules/$kernel_release
  [ -d "$module_root" ] || module_root=$work/deb/lib/modules/$kernel_release
  [ -d "$module_root" ] || die "$deb has no modules in /usr/lib/modules or /lib/modules"

  tree=$work/tree
  mkdir -p "$tree"/{dev,etc,modules,proc,run,sys}
  install -m 0755 "$init" "$tree/init"
  for entry in "${modules[@]}"; do
    read -r module group <<< "$entry"
    if copy_module "$module" "$tree/modules"; then
      echo "/modules/$(basename "$module").ko $group" >> "$tree/etc/vt-modules"
    fi
  done
  mkdir "$work/nfs"
  for entry in "${nfs_modules[@]}"; do
    read -r module roles <<< "$entry"
    # Since Linux 6.8, fscache is a part of netfs.
    [ "$module" != fs/fscache/fscache ] || [ -d "$module_root/kernel/fs/fscache" ] || continue
    if copy_module "$module" "$work/nfs"; then
      for role in $roles; do echo "$(basename "$module").ko" >> "$work/nfs/$role"; done
    fi
  done
  # Without its signature a module is loaded without an RSA check of its own, which costs most of the load under emulation: the bundle's hash
  # covers it, and the kernel is told to accept it by being asked to. See "Module signature appended" in the kernel's module-signing.rst.
  for module in "$tree"/modules/*.ko "$work"/nfs/*.ko; do
    if [ "$(tail -c 28 "$module")" = "~Module signature appended~" ]; then
      signature=$((16#$(tail -c 32 "$module" | od -An -t x1 -N 4 | tr -d ' ')))
      truncate -s "-$((signature + 12 + 28))" "$module"
    fi
  done
  find "$tree" -exec touch -h -d @0 {} +
  (cd "$tree" && find . -mindepth 1 -printf '%P\n' | LC_ALL=C sort | cpio --quiet --reproducible -o -H newc -R 0:0) > "$work/initramfs.cpio"
  zstd -q -19 --no-progress -T1 "$work/initramfs.cpio" -o "$result/initramfs.cpio.zst"
  # QEMU's microvm loads the initramfs into the last pages of memory, over the firmware's ACPI tables unless its size leaves them room.
  # A multiple of the page size leaves the whole last page free, and the kernel skips the padding.
  truncate -s %4096 "$result/initramfs.cpio.zst"
  gzip -9nc "$work/initramfs.cpio" > "$result/initramfs.cpio.gz"
  [ "$(stat -c %s "$work/initramfs.cpio")" -le $((20 << 20)) ] || die "the initramfs is larger than 20 MiB"

  # For containers, which have the host's kernel: init as it is, what makes their root, and a root to test that with.
  install -m 0755 "$init" "$container" "$result"
  gensquashfs -q -c gzip -F <(echo "dir /proc 0755 0 0") "$result/empty.squashfs" > /dev/null

  chmod 0644 "$work"/nfs/*
  gensquashfs -q -c lz4 --all-root -D "$work/nfs" "$result/nfs.squashfs" > /dev/null

  files='{}'
  for file in vmlinux bzImage initramfs.cpio.zst initramfs.cpio.gz vt-init vt-container empty.squashfs nfs.squashfs; do
    files=$(jq -c --arg f "$file" --arg s "$(sha "$result/$file")" --argjson n "$(stat -c %s "$result/$file")" \
      '. + {($f): {sha256: $s, size_bytes: $n}}' <<< "$files")
  done
  # "tcg": without tsc_early_khz a guest under emulation hangs; the driver puts the host's frequency for {tsc_khz}. The kernel's tracer costs such a
  # guest a tenth of its boot and 9 MiB, which every start from a snapshot would read back; with "erms" it copies byte by byte (ADR 163).
  jq -n --arg name "$name" --arg release "$kernel_release" --arg version "$kernel_version" --arg init "$init_version" \
    --arg config "$(sha "$work/deb/boot/config-$kernel_release")" --argjson files "$files" '{
      format: 1, name: $name, arch: "amd64",
      kernel_release: $release, kernel_version: $version, kernel_config_sha256: $config,
      init_version: $init, init_protocol: {min: 1, max: 1}, min_agent: "0.1.0",
      tested_drivers: ["qemu/microvm/tcg", "container"],
      command_line: {
        common: "quiet panic=-1 8250.nr_uarts=1 random.trust_cpu=on cryptomgr.notests nokaslr mitigations=off lsm=landlock,yama rcupdate.rcu_expedited=1",
        qemu: "console=ttyS0 reboot=t",
        firecracker: "console=ttyS0 reboot=k pci=off i8042.noaux i8042.nomux i8042.dumbkbd",
        tcg: "psi=0 nowatchdog tsc=reliable tsc_early_khz={tsc_khz} no_timer_check clearcpuid=erms initcall_blacklist=tracer_init_tracefs,trace_eval_init,ftrace_check_for_weak_functions,init_kprobe_trace"
      },
      files: $files
    }' > "$result/bundle.json"
  find "$result" -exec touch -h -d @0 {} +
  rm -rf "$out"
  mv "$result" "$out"
fi
ln -sfn "bundles/$name" build/bundle
echo "$out"
