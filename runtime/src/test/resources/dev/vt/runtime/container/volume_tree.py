"""Creates a tree with every kind of file, or lists what a volume conversion must preserve: volume_tree.py create|list DIRECTORY."""

import hashlib
import os
import stat
import struct
import sys
from pathlib import Path

NO_ID = 0xFFFFFFFF
ACL = struct.pack("<I" + "HHI" * 5, 2, 1, 7, NO_ID, 2, 5, 1234, 4, 5, NO_ID, 0x10, 5, NO_ID, 0x20, 0, NO_ID)
CAP_NET_RAW = struct.pack("<5I", 0x02000001, 1 << 13, 0, 0, 0)


def create_files() -> None:
    Path("empty").touch()
    Path("large").write_bytes(os.urandom(5_000_001))
    Path(os.fsdecode(b"line\nbreak \"\\ \xff")).write_text("odd name")
    Path("n" * 255).write_text("long name")
    with open("sparse", "wb") as file:
        for index in range(2000):  # enough extents for a tree with two levels
            file.seek(index * 40960)
            file.write(b"%d" % index)
        file.seek(5 << 30)
        file.write(b"beyond 4 GiB")
        file.truncate(6 << 30)
    with open("deleted", "wb") as file:
        file.write(b"stale" * 200_000)
        os.fsync(file.fileno())
    os.unlink("deleted")
    with open("preallocated", "wb") as file:
        os.posix_fallocate(file.fileno(), 0, 1 << 20)
        file.write(b"start")
    os.mkdir("many")
    for index in range(3000):
        Path(f"many/entry-{index}").write_text(str(index))
    for index in range(0, 3000, 400):
        os.unlink(f"many/entry-{index}")
    for index in range(40):
        os.makedirs("deep/" * (index + 1) + "sibling")


def create_special() -> None:
    os.link("large", "many/hard")
    os.link("large", "deep/hard")
    os.symlink("/etc/passwd", "absolute")
    os.symlink("x" * 59, "longest-inline")
    os.symlink("../" * 20, "shortest-in-block")
    os.link("absolute", "linked-symlink", follow_symlinks=False)
    os.lchown("absolute", 7, 8)
    os.mkfifo("fifo", 0o640)
    os.mknod("socket", stat.S_IFSOCK | 0o755)
    os.mknod("null", stat.S_IFCHR | 0o666, os.makedev(1, 3))
    os.mknod("block", stat.S_IFBLK | 0o600, os.makedev(300, 70000))
    os.chown("large", 70000, 999)
    os.chmod("large", 0o6755)
    os.setxattr("large", "security.capability", CAP_NET_RAW)
    os.setxattr("large", "user.small", b"")
    os.setxattr("large", "user.large", os.urandom(700))
    os.setxattr("empty", "system.posix_acl_access", ACL)
    os.setxattr("many", "system.posix_acl_default", ACL)
    os.chown("deep", 999, 999)
    os.chmod("deep", 0o3000)
    os.utime("empty", ns=(-1_000_000_000_123, 5_000_000_000_123_456_789))
    os.chown(".", 1000, 1001)
    os.chmod(".", 0o750)


def digest(path: str) -> str:
    """Hashes the blocks that are not zero, with their offsets."""
    result = hashlib.sha256()
    with open(path, "rb", buffering=0) as file:
        offset = 0
        while True:
            try:
                offset = file.seek(file.seek(offset, os.SEEK_DATA) // 4096 * 4096)
            except OSError:
                return result.hexdigest()[:16]
            block = file.read(4096)
            if block.strip(b"\0"):
                result.update(b"%d:" % offset + block)
            offset += 4096


def list_tree(path: str, first_names: dict[int, str]) -> None:
    found = os.lstat(path)
    is_directory = stat.S_ISDIR(found.st_mode)
    xattrs = {name: os.getxattr(path, name, follow_symlinks=False).hex() for name in os.listxattr(path, follow_symlinks=False)}
    content = digest(path) if stat.S_ISREG(found.st_mode) else os.readlink(path) if stat.S_ISLNK(found.st_mode) else ""
    owner = (oct(found.st_mode), found.st_uid, found.st_gid, found.st_nlink, first_names.setdefault(found.st_ino, path))
    size = 0 if is_directory else found.st_size
    print(ascii((path, owner, size, found.st_rdev, found.st_atime_ns, found.st_mtime_ns, sorted(xattrs.items()), content)))
    for name in sorted(os.listdir(path)) if is_directory else []:
        list_tree(f"{path}/{name}", first_names)


if __name__ == "__main__":
    os.chdir(sys.argv[2])
    if sys.argv[1] == "create":
        create_files()
        create_special()
    else:
        list_tree(".", {})
