"""cut.py IMAGE MOUNT_POINT PID: shuts down the ext4 file system of a disk image without a flush, and kills a machine's init."""

import fcntl
import os
import signal
import struct
import sys
from pathlib import Path

EXT4_IOC_SHUTDOWN = 0x8004587D
EXT4_GOING_FLAGS_NOLOGFLUSH = 2

image, mount_point, init = sys.argv[1], Path(sys.argv[2]), int(sys.argv[3])
control = os.open(mount_point / "control", os.O_WRONLY)

# If the image were not mounted, the call would shut down the test machine's own file system.
device = os.fstat(control).st_dev
backing = Path(f"/sys/dev/block/{os.major(device)}:{os.minor(device)}/loop/backing_file")
if not backing.exists() or not Path(backing.read_text().strip()).samefile(image):
    sys.exit(f"{image} is not mounted at {mount_point}")

# The control: this write is not synced, and must be lost.
os.write(control, b"cached\n")
fcntl.ioctl(control, EXT4_IOC_SHUTDOWN, struct.pack("I", EXT4_GOING_FLAGS_NOLOGFLUSH))
os.kill(init, signal.SIGKILL)
