#include "image_owners.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "host.h"

enum { MAX_DEPTH = 512, NOBODY = 65534 };

static uid_t shifted(uid_t id, long first_uid) { return (uid_t)first_uid + (id < USERS ? id : NOBODY); }

static void chown_tree(int parent, const char *name, long first_uid, int depth) {
    struct stat found;
    if (fstatat(parent, name, &found, AT_SYMLINK_NOFOLLOW) < 0 ||
        fchownat(parent, name, shifted(found.st_uid, first_uid), shifted(found.st_gid, first_uid), AT_SYMLINK_NOFOLLOW) < 0) {
        die("change an owner in the image");
    }
    // chown(2) clears these bits.
    if (S_ISREG(found.st_mode) && (found.st_mode & (S_ISUID | S_ISGID)) != 0 && fchmodat(parent, name, found.st_mode & 07777, 0) < 0) {
        die("restore a mode in the image");
    }
    if (!S_ISDIR(found.st_mode)) {
        return;
    }
    errno = ENAMETOOLONG;
    DIR *directory = depth == MAX_DEPTH ? NULL : fdopendir(openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC));
    if (directory == NULL) {
        die("read a directory of the image");
    }
    for (struct dirent *entry; (entry = readdir(directory)) != NULL;) {
        if (strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0) {
            chown_tree(dirfd(directory), entry->d_name, first_uid, depth + 1);
        }
    }
    closedir(directory);
}

// Before Linux 6.2, squashfs has no idmapped mounts. An overlay then holds a copy of each inode, without its data, in memory.
static void shift_by_overlay(long first_uid) {
    struct stat root;
    if (stat("image", &root) < 0 || mkdir("owners", 0700) < 0 || mount("owners", "owners", "tmpfs", MS_NODEV, "mode=0700,nr_inodes=0") < 0 ||
        mkdir("owners/upper", 0700) < 0 || mkdir("owners/work", 0700) < 0 || chown("owners/upper", root.st_uid, root.st_gid) < 0 ||
        chmod("owners/upper", root.st_mode & 07777) < 0 ||
        mount("overlay", "image", "overlay", MS_NODEV | MS_NOATIME,
              "lowerdir=image,upperdir=owners/upper,workdir=owners/work,metacopy=on,index=off") < 0) {
        die("mount an overlay for the image's owners");
    }
    chown_tree(AT_FDCWD, "image", first_uid, 0);
    if (mount(NULL, "image", NULL, MS_REMOUNT | MS_BIND | MS_RDONLY | MS_NODEV | MS_NOATIME, NULL) < 0) {
        die("make the image read-only");
    }
}

void shift_image_owners(long first_uid) {
    int tree = clone_mount("image");
    if (tree < 0) {
        die("open_tree image");
    }
    if (shift_owners(tree, first_uid)) {
        int directory = umount2("image", MNT_DETACH) == 0 ? open("image", O_PATH | O_DIRECTORY | O_CLOEXEC) : -1;
        if (directory < 0 || !attach_mount(tree, directory)) {
            die("move_mount image");
        }
        close(directory);
    } else if (errno == EINVAL) {
        shift_by_overlay(first_uid);
    } else {
        die("this kernel cannot shift the owners of the image");
    }
    close(tree);
}
