// vt-container: makes the root of one container and hands it to an OCI runtime, on the host, as root.
//
//   vt-container --dir DIR --first-uid N --init FILE [--root FILE] [--scratch FILE] [--nic NAME] [--hide PATH]...
//                [--volume FILE UUID ro|rw PATH]... [--share LOOP FILE ro|rw PATH]... [--bind SOURCE file|dir ro|rw PATH]...
//                -- RUNTIME create...
//   vt-container freeze|thaw …   see volume.h
//   vt-container grow …          see volume.h
//   vt-container convert …       see convert.h
//   vt-container features        prints "volumes"; a launcher that predates volumes would ignore --volume
//
// Everything it mounts is in a mount namespace of its own, which the container inherits and nobody else has: with the container's last
// process the mounts go, and with them the loop devices. A loop device keeps the open file that it was given, and so that file's lock
// (flock(2)): a scratch disk is the container's for exactly as long as it is mounted.
//
// DIR is the container's bundle. It gets:
//   process       who has to be killed to end it all: this program first, then the container's own first process
//   init          the container's first program, read-only
//   rootfs        image and scratch, one over the other, their owners shifted to the container's range of users
//   control.sock  where the container's init listens; it inherits the socket as descriptor 3
//   volumeN       the name of the loop device of each volume, counted from 0
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include "../src/files.h"
#include "../src/net.h"
#include "convert.h"
#include "host.h"
#include "image_owners.h"
#include "volume.h"

enum { HIDDEN = 4, VOLUMES = 8, BINDS = 64, CONTROL_FD = 3 };

// ---- who to kill

// As dev.vt.runtime.host.ProcessIdentity reads it: a line of /proc/PID/stat, then the host's boot.
static void name_process(long pid) {
    char path[64];
    char text[1024];
    char boot[64];
    snprintf(path, sizeof path, "/proc/%ld/stat", pid);
    if (file_read(path, text, sizeof text) <= 0 || file_read("/proc/sys/kernel/random/boot_id", boot, sizeof boot) <= 0) {
        die("process %ld", pid);
    }
    FILE *file = fopen("process.new", "we");
    if (file == NULL || fprintf(file, "%s%s", text, boot) < 0 || fclose(file) != 0 || rename("process.new", "process") < 0) {
        die("process");
    }
}

// ---- mounts

static void make_directory(const char *path, mode_t mode) {
    if (mkdir(path, mode) < 0 && errno != EEXIST) {
        die("%s", path);
    }
}

static void mount_disk(const char *file, bool read_only, const char *type, const char *options, const char *target) {
    char device[32];
    int disk = open_disk(file, read_only);
    int loop = loop_device(disk, read_only, device);
    make_directory(target, 0700);
    if (mount(device, target, type, MS_NODEV | MS_NOATIME | (read_only ? MS_RDONLY : 0), options) < 0) {
        die("mount %s", target);
    }
    close(loop);
    close(disk);
}

// The container's users may not be let into the directory that init lies in; this one they pass.
static void show_init(const char *file) {
    int target = open("init", O_WRONLY | O_CREAT | O_CLOEXEC, 0755);
    if (target < 0 || close(target) < 0 || mount(file, "init", NULL, MS_BIND, NULL) < 0 ||
        mount(NULL, "init", NULL, MS_REMOUNT | MS_BIND | MS_RDONLY | MS_NOSUID | MS_NODEV, NULL) < 0) {
        die("init");
    }
}

// The image's owners are shifted by its mount. What is written over it has the container's own users on disk: a scratch is thrown away,
// and overlayfs writes as the host's root, whom a shifted mount does not know.
static void make_root(const char *image, const char *scratch, long first_uid) {
    char memory[96];
    snprintf(memory, sizeof memory, "mode=0755,size=%s,uid=%ld,gid=%ld", image == NULL ? "1m" : "50%", first_uid, first_uid);
    make_directory("rootfs", 0755);
    if (image == NULL) {  // nothing but init: for a test of the driver itself
        if (mount("root", "rootfs", "tmpfs", MS_NODEV, memory) < 0) {
            die("mount rootfs");
        }
        return;
    }
    mount_disk(image, true, "squashfs", NULL, "image");
    shift_image_owners(first_uid);
    if (scratch != NULL) {
        mount_disk(scratch, false, "ext4", "barrier=0", "scratch");
    } else {
        make_directory("scratch", 0700);
        if (mount("scratch", "scratch", "tmpfs", MS_NODEV, memory) < 0) {
            die("mount scratch");
        }
    }
    make_directory("scratch/upper", 0755);
    make_directory("scratch/work", 0755);
    if (chown("scratch/upper", (uid_t)first_uid, (gid_t)first_uid) < 0) {
        die("scratch");
    }
    if (mount("overlay", "rootfs", "overlay", MS_NODEV, "lowerdir=image,upperdir=scratch/upper,workdir=scratch/work,volatile") < 0) {
        die("mount rootfs");
    }
}

// ---- control channel

static void listen_for_host(void) {
    struct sockaddr_un address = {.sun_family = AF_UNIX, .sun_path = "control.sock"};
    int fd = socket(AF_UNIX, SOCK_STREAM, 0);
    unlink(address.sun_path);
    umask(0177);
    if (fd < 0 || bind(fd, (struct sockaddr *)&address, sizeof address) < 0 || listen(fd, 64) < 0) {
        die("control.sock");
    }
    umask(022);
    if (fd != CONTROL_FD && (dup2(fd, CONTROL_FD) < 0 || close(fd) < 0)) {
        die("control.sock");
    }
}

// ---- runtime

static void create(char **runtime) {
    pid_t child = fork();
    if (child == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0);
        execvp(runtime[0], runtime);
        die("%s", runtime[0]);
    }
    int status = 0;
    if (child < 0 || waitpid(child, &status, 0) < 0) {
        die("%s", runtime[0]);
    }
    if (!WIFEXITED(status) || WEXITSTATUS(status) != 0) {
        fprintf(stderr, "%s did not create the container\n", runtime[0]);
        exit(1);
    }
}

int main(int argc, char **argv) {
    if (argc == 2 && strcmp(argv[1], "features") == 0) {
        return puts("volumes") < 0;
    }
    if (argc == 4 && strcmp(argv[1], "convert") == 0) {
        return convert(argv[2], argv[3]);
    }
    if (argc == 3 && strcmp(argv[1], "read") == 0) {
        return read_tree(argv[2]);
    }
    if (argc == 3 && strcmp(argv[1], "write") == 0) {
        return write_tree(argv[2]);
    }
    if (argc == 5 && strcmp(argv[1], "freeze") == 0) {
        return volume_freeze(argv[2], argv[3], atoi(argv[4]));
    }
    if (argc == 4 && strcmp(argv[1], "grow") == 0) {
        return volume_grow(argv[2], argv[3]);
    }
    if (argc == 4 && strcmp(argv[1], "thaw") == 0) {
        return volume_thaw(argv[2], argv[3]);
    }
    struct volume volumes[VOLUMES];
    size_t volume_count = 0;
    struct share shares[VOLUMES];
    size_t share_count = 0;
    struct bind binds[BINDS];
    size_t bind_count = 0;
    const char *directory = NULL;
    const char *init = NULL;
    const char *image = NULL;
    const char *scratch = NULL;
    const char *nic = NULL;
    const char *hidden[HIDDEN];
    size_t hidden_count = 0;
    long first_uid = 0;
    int i = 1;
    for (; i + 1 < argc && strcmp(argv[i], "--") != 0; i += 2) {
        if (strcmp(argv[i], "--dir") == 0) {
            directory = argv[i + 1];
        } else if (strcmp(argv[i], "--first-uid") == 0) {
            first_uid = strtol(argv[i + 1], NULL, 10);
        } else if (strcmp(argv[i], "--init") == 0) {
            init = argv[i + 1];
        } else if (strcmp(argv[i], "--root") == 0) {
            image = argv[i + 1];
        } else if (strcmp(argv[i], "--scratch") == 0) {
            scratch = argv[i + 1];
        } else if (strcmp(argv[i], "--nic") == 0) {
            nic = argv[i + 1];
        } else if (strcmp(argv[i], "--hide") == 0 && hidden_count < HIDDEN) {
            hidden[hidden_count++] = argv[i + 1];
        } else if (strcmp(argv[i], "--volume") == 0 && volume_count < VOLUMES && i + 4 < argc) {
            volumes[volume_count++] = (struct volume){
                .file = argv[i + 1], .uuid = argv[i + 2], .read_only = strcmp(argv[i + 3], "ro") == 0, .path = argv[i + 4]};
            i += 3;
        } else if (strcmp(argv[i], "--share") == 0 && share_count < VOLUMES && i + 4 < argc) {
            shares[share_count++] = (struct share){
                .loop = argv[i + 1], .file = argv[i + 2], .read_only = strcmp(argv[i + 3], "ro") == 0, .path = argv[i + 4]};
            i += 3;
        } else if (strcmp(argv[i], "--bind") == 0 && bind_count < BINDS && i + 4 < argc) {
            binds[bind_count++] = (struct bind){.source = argv[i + 1],
                                                .file = strcmp(argv[i + 2], "file") == 0,
                                                .read_only = strcmp(argv[i + 3], "ro") == 0,
                                                .path = argv[i + 4]};
            i += 3;
        } else {
            fprintf(stderr, "unexpected argument %s\n", argv[i]);
            return 2;
        }
    }
    if (directory == NULL || init == NULL || first_uid < USERS || i + 1 >= argc) {
        fprintf(stderr, "vt-container is started by vt agent\n");
        return 2;
    }
    if (chdir(directory) < 0) {
        die("%s", directory);
    }
    setsid();  // what ends the agent's session is no business of a container
    name_process(getpid());
    if (unshare(CLONE_NEWNS) < 0 || mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) < 0) {
        die("mount namespace");
    }
    for (size_t h = 0; h < hidden_count; h++) {
        // crun creates its cgroup below the former mount point, whose file system systemd has made read-only.
        if (umount2(hidden[h], MNT_DETACH) == 0 && mount("tmpfs", hidden[h], "tmpfs", MS_NOSUID | MS_NODEV | MS_NOEXEC, "size=1m") < 0) {
            die("%s", hidden[h]);
        }
    }
    show_init(init);
    make_root(image, scratch, first_uid);
    for (size_t v = 0; v < volume_count; v++) {
        volume_mount(&volumes[v], v, first_uid);
    }
    for (size_t s = 0; s < share_count; s++) {
        volume_share(&shares[s], first_uid);
    }
    for (size_t b = 0; b < bind_count; b++) {
        volume_bind(&binds[b], first_uid);
    }
    listen_for_host();
    create(argv + i + 1);
    char pid[32];
    if (file_read("pid", pid, sizeof pid) <= 0) {
        die("pid");
    }
    char why[128];
    if (nic != NULL && !net_give(nic, atoi(pid), why, sizeof why)) {
        fprintf(stderr, "%s\n", why);
        return 1;
    }
    name_process(atol(pid));
    return 0;
}
