#!/bin/sh
# container-host.sh BUNDLE DIRECTORY: fills DIRECTORY with the root file system of a machine that runs one container with a volume.
# The volume's file system has 8 MiB, and its device 32 MiB, then 64 MiB while the container runs. The machine runs /start.
set -eu
bundle=$1
mkdir -p "$2/bin" "$2/image/bin" "$2/image/home/app" "$2/files" "$2/bundle"
cd "$2"

# shellcheck disable=SC2046 # one word per library
cp -L --parents /usr/bin/crun $(ldd /usr/bin/crun | grep -o '/[^ ]*') .
cp /bin/busybox "$bundle/vt-container" bin/
cp /bin/busybox image/bin/
ln -s busybox bin/sh
deb=$(find "$bundle/../../cache" -name 'linux-image-*.deb' | sort -V | tail -n 1)
dpkg-deb --fsys-tarfile "$deb" | tar -xO --wildcards '*/drivers/block/loop.ko*' | xz -dcf > loop.ko

echo secret > image/home/app/private
chmod 4600 image/home/app/private
chown -R 1000:1001 image/home/app
chmod 2700 image/home/app
mksquashfs image image.squashfs -quiet -no-progress
echo from a vm > files/note
chown 1000:1001 files/note
uuid=aaaaaaaa-0000-4000-8000-000000000001
mke2fs -q -t ext4 -U $uuid -d files untrusted.raw 8M
mke2fs -q -t ext4 -U $uuid volume.raw 8M
rm -r image files

cat > bundle/config.json << 'END'
{"ociVersion": "1.0.0", "root": {"path": "rootfs"},
 "process": {"cwd": "/", "user": {"uid": 1000, "gid": 1001}, "args": ["/bin/busybox", "sh", "-c",
   "cd /home/app; echo changed >> private; cat private; stat -c '%n %u:%g' / private /data/note; stat -c %a .; cat /data/note; df -m /data | awk 'NR == 2 {print ($2 > 20)}'; echo started >> /data/note; until grep -q grown /data/note; do sleep 0.1; done; df -m /data | awk 'NR == 2 {print ($2 > 50)}'"]},
 "mounts": [{"destination": "/proc", "type": "proc", "source": "proc"}, {"destination": "/dev", "type": "tmpfs", "source": "tmpfs"},
   {"destination": "/run/vt/image", "type": "bind", "source": "image", "options": ["bind", "ro", "nosuid", "nodev"]}],
 "linux": {"namespaces": [{"type": "mount"}, {"type": "pid"}, {"type": "user"}],
   "uidMappings": [{"containerID": 0, "hostID": 1879048192, "size": 65536}],
   "gidMappings": [{"containerID": 0, "hostID": 1879048192, "size": 65536}]}}
END

cat > start << END
#!/bin/sh
set -e
insmod /loop.ko
vt-container convert /untrusted.raw /volume.raw
truncate -s 32M /volume.raw
vt-container --dir /bundle --first-uid 1879048192 --init /bin/busybox --root /image.squashfs --volume /volume.raw $uuid rw /data -- sh -ec '
  /usr/bin/crun --cgroup-manager=disabled run test &
  until grep -q started rootfs/data/note; do sleep 0.1; done
  truncate -s 64M /volume.raw
  vt-container grow \$(cat volume0) /volume.raw
  echo grown >> rootfs/data/note
  wait \$!
  vt-container freeze \$(cat volume0) /volume.raw 10 < /dev/null
  echo 1 > pid'
echo finished
END
chmod +x start
