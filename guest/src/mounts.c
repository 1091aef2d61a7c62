#include "mounts.h"

#include <arpa/inet.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <unistd.h>

#include "binds.h"
#include "buf.h"
#include "container.h"
#include "disk.h"
#include "files.h"
#include "freeze.h"
#include "modules.h"
#include "net.h"
#include "nfs.h"
#include "volumes.h"

enum { RUN_DEPTH = 4, RUN_DIRECTORIES = 256 };

static bool failed(const char *what, char *why, size_t why_size) {
    snprintf(why, why_size, "%s: %s", what, strerror(errno));
    return false;
}

static bool mount_at(const char *source, const char *target, const char *type, unsigned long flags, const char *options,
                     char *why, size_t why_size) {
    if (mkdir(target, 0755) < 0 && errno != EEXIST) {
        return failed(target, why, why_size);
    }
    return mount(source, target, type, flags, options) == 0 || failed(target, why, why_size);
}

bool mounts_early(char *why, size_t why_size) {
    const unsigned long plain = MS_NOSUID | MS_NODEV | MS_NOEXEC;
    if (!mount_at("proc", "/proc", "proc", plain, NULL, why, why_size) ||
        !mount_at("sysfs", "/sys", "sysfs", plain, NULL, why, why_size)) {
        return false;
    }
    // The kernel may have mounted /dev itself.
    if (!mount_at("devtmpfs", "/dev", "devtmpfs", MS_NOSUID | MS_NOEXEC, "mode=0755", why, why_size) && errno != EBUSY) {
        return false;
    }
    if (!mount_at("devpts", "/dev/pts", "devpts", MS_NOSUID | MS_NOEXEC, "ptmxmode=0666,mode=0620,gid=5", why, why_size) ||
        !mount_at("run", "/run", "tmpfs", MS_NOSUID | MS_NODEV, "mode=0755,size=20%", why, why_size) ||
        !mount_at("shm", "/dev/shm", "tmpfs", MS_NOSUID | MS_NODEV | MS_NOEXEC, "mode=1777,size=50%", why, why_size) ||
        (mkdir("/vt", 0700) < 0 && errno != EEXIST) ||
        !mount_at("mqueue", "/dev/mqueue", "mqueue", plain, NULL, why, why_size) ||
        !mount_at("cgroup", "/sys/fs/cgroup", "cgroup2", plain, "nsdelegate", why, why_size)) {
        return false;
    }
    const char *const layers[] = {"/vt/image", "/vt/scratch", "/vt/root"};
    for (size_t i = 0; i < sizeof layers / sizeof *layers; i++) {
        mkdir(layers[i], 0755);  // mount_at tries again, and says why not
    }
    file_write_existing("/sys/fs/cgroup/cgroup.subtree_control", "+memory");
    // The default of Debian 13's kernel, so that both kernels reclaim memory alike.
    file_write_existing("/sys/kernel/mm/lru_gen/enabled", "y");
    unlink("/dev/ptmx");
    const char *const links[][2] = {{"pts/ptmx", "/dev/ptmx"},
                                    {"/proc/kcore", "/dev/core"},
                                    {"/proc/self/fd", "/dev/fd"},
                                    {"/proc/self/fd/0", "/dev/stdin"},
                                    {"/proc/self/fd/1", "/dev/stdout"},
                                    {"/proc/self/fd/2", "/dev/stderr"}};
    for (size_t i = 0; i < sizeof links / sizeof *links; i++) {
        if (symlink(links[i][0], links[i][1]) < 0 && errno != EEXIST) {
            return failed(links[i][1], why, why_size);
        }
    }
    return true;
}

static bool mount_image(char *why, size_t why_size) {
    // Nearly all are: only of others the bytes are looked at.
    if (modules_load("squashfs", why, why_size) && mount_at("/dev/vda", "/vt/image", "squashfs", MS_RDONLY | MS_NODEV, NULL, why, why_size)) {
        return true;
    }
    unsigned char block[SUPERBLOCK_BYTES];
    if (!disk_read_superblock("/dev/vda", block)) {
        return failed("vda", why, why_size);
    }
    const char *type = disk_type(block);
    if (type == NULL) {
        snprintf(why, why_size, "vda: no squashfs, erofs or ext4");
        return false;
    }
    return modules_load(type, why, why_size) &&
           mount_at("/dev/vda", "/vt/image", type, MS_RDONLY | MS_NODEV, NULL, why, why_size);
}

// The disk is soon hidden below the root: only a descriptor still leads there.
static void offer_freeze(void) {
    static const unsigned char kept[16];
    static char path[32];
    int fd = open("/vt/scratch", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd >= 0) {
        snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
        freeze_volume(kept, path);
    }
}

static bool mount_scratch(const struct config *config, char *why, size_t why_size) {
    if (!config->scratch_on_disk) {
        return mount_at("scratch", "/vt/scratch", "tmpfs", MS_NODEV, "mode=0755,size=50%", why, why_size);
    }
    if (config->scratch_kept) {
        if (!mount_at("/dev/vdb", "/vt/scratch", "ext4", MS_NODEV | MS_NOATIME, "discard", why, why_size)) {
            return false;
        }
        disk_grow("/dev/vdb", "/vt/scratch", config->scratch_bytes);
        offer_freeze();
        return true;
    }
    // The scratch is thrown away at the end, so nothing has to be in order after a crash.
    // Its unused inode tables are holes already: nobody has to write zeros there, or read ahead, while the workload starts.
    return mount_at("/dev/vdb", "/vt/scratch", "ext4", MS_NODEV | MS_NOATIME, "barrier=0,noinit_itable,no_prefetch_block_bitmaps", why, why_size);
}

void mounts_empty_initramfs(void) {
    static const char *const files[] = {"/init", "/etc/vt-modules"};
    static bool emptied;
    if (emptied) {
        return;
    }
    emptied = true;
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        unlink(files[i]);
    }
    DIR *modules = opendir("/modules");
    struct dirent *entry;
    while (modules != NULL && (entry = readdir(modules)) != NULL) {
        if (entry->d_name[0] != '.') {
            unlinkat(dirfd(modules), entry->d_name, 0);
        }
    }
    if (modules != NULL) {
        closedir(modules);
    }
}

// A directory of the new root to mount on; what else bears that name is replaced, so a link leads nowhere.
static bool mount_point(const char *path, char *why, size_t why_size) {
    struct stat found;
    bool there = lstat(path, &found) == 0;
    if (there && S_ISDIR(found.st_mode)) {
        return true;
    }
    if (there && unlink(path) < 0) {
        return failed(path, why, why_size);
    }
    return mkdir(path, 0755) == 0 || failed(path, why, why_size);
}

// The directories an image has under /run are made in the memory that covers them: programs expect theirs to exist.
static int copy_directories(int from, int to, int depth, int made) {
    DIR *directory = fdopendir(from);
    struct dirent *entry;
    while (directory != NULL && (entry = readdir(directory)) != NULL && made < RUN_DIRECTORIES) {
        struct stat found;
        if (strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0 ||
            fstatat(from, entry->d_name, &found, AT_SYMLINK_NOFOLLOW) < 0 || !S_ISDIR(found.st_mode) ||
            mkdirat(to, entry->d_name, 0700) < 0) {
            continue;
        }
        made++;
        int below = openat(to, entry->d_name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
        int source = openat(from, entry->d_name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
        if (below >= 0) {
            fchown(below, found.st_uid, found.st_gid);
            fchmod(below, found.st_mode & 07777);
        }
        if (below >= 0 && source >= 0 && depth < RUN_DEPTH) {
            made = copy_directories(source, below, depth + 1, made);
        } else if (source >= 0) {
            close(source);
        }
        if (below >= 0) {
            close(below);
        }
    }
    if (directory != NULL) {
        closedir(directory);
    } else {
        close(from);
    }
    return made;
}

// Mounts `path` of the first root at the same place in the new one, which is the working directory.
static bool carry_over(const char *path, unsigned long how, char *why, size_t why_size) {
    return mount_point(path + 1, why, why_size) && (mount(path, path + 1, NULL, how, NULL) == 0 || failed(path, why, why_size));
}

// A disk that is kept must not bring the PID files and sockets of the last boot, so all of /run is memory.
static bool run_in_memory(char *why, size_t why_size) {
    int from = open("run", O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    int to = open("/run", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (from >= 0 && to >= 0) {
        copy_directories(from, to, 1, 0);
    }
    if (to >= 0) {
        close(to);
    }
    return carry_over("/run", MS_MOVE, why, why_size);
}

// /run is the image's own; only init's log and the secrets stay in memory.
static bool run_from_image(const struct config *config, char *why, size_t why_size) {
    if (!mount_point("run", why, why_size) || !carry_over("/run/vt", MS_BIND, why, why_size)) {
        return false;
    }
    return !config->secrets || (mount_point("/run/secrets", why, why_size) && carry_over("/run/secrets", MS_BIND, why, why_size));
}

static bool move_into_root(const struct config *config, char *why, size_t why_size) {
    static const char *const moved[] = {"/proc", "/sys", "/dev"};
    if (chdir("/vt/root") < 0) {
        return failed("/vt/root", why, why_size);
    }
    for (size_t i = 0; i < sizeof moved / sizeof *moved; i++) {
        if (!carry_over(moved[i], MS_MOVE, why, why_size)) {
            return false;
        }
    }
    if (!(config->scratch_kept ? run_in_memory(why, why_size) : run_from_image(config, why, why_size))) {
        return false;
    }
    mounts_empty_initramfs();
    // The first root cannot be pivoted away, so the new one is moved over it.
    if (mount(".", "/", NULL, MS_MOVE, NULL) < 0 || chroot(".") < 0 || chdir("/") < 0) {
        return failed("pivot", why, why_size);
    }
    return true;
}

static bool scratch_directory(const struct config *config, const char *path) {
    return mkdir(path, 0755) == 0 || (config->scratch_kept && errno == EEXIST);
}

static bool scratch_with_layers(const struct config *config, char *why, size_t why_size) {
    if (!mount_scratch(config, why, why_size)) {
        return false;
    }
    // "volatile" (no syncs for what is thrown away) needs a scratch that no boot has used: RT34.
    return (scratch_directory(config, "/vt/scratch/upper") && scratch_directory(config, "/vt/scratch/work")) ||
           failed("scratch is not new", why, why_size);
}

static const char *const ETC_FILES[] = {"/etc/hostname", "/etc/hosts", "/etc/resolv.conf", "/etc/machine-id"};
enum { ETC_COUNT = sizeof ETC_FILES / sizeof *ETC_FILES };

static bool scratch_prepared;
static int prepared_etc[ETC_COUNT];  // open; each holds a line feed, so it has its block and its page

bool mounts_prepare_scratch(char *why, size_t why_size) {
    static const struct config thrown_away = {.scratch_on_disk = true};
    static const char *const directories[] = {"/etc", "/proc", "/sys", "/dev", "/run", "/run/vt"};
    char path[64];
    if (!scratch_with_layers(&thrown_away, why, why_size)) {
        return false;
    }
    for (size_t i = 0; i < sizeof directories / sizeof *directories; i++) {
        snprintf(path, sizeof path, "/vt/scratch/upper%s", directories[i]);
        if (mkdir(path, 0755) < 0) {
            return failed(path, why, why_size);
        }
    }
    for (size_t i = 0; i < ETC_COUNT; i++) {
        snprintf(path, sizeof path, "/vt/scratch/upper%s", ETC_FILES[i]);
        if (!file_create(path, "\n", 1, 0644) || (prepared_etc[i] = open(path, O_WRONLY | O_CLOEXEC)) < 0) {
            return failed(path, why, why_size);
        }
    }
    sync();  // or each clone would
    scratch_prepared = true;
    return true;
}

// A directory that init creates in the upper layer hides the owner and mode of the image's directory of that name.
static void copy_image_permissions(void) {
    static const char *const directories[] = {"/etc", "/run"};
    for (size_t i = 0; i < sizeof directories / sizeof *directories; i++) {
        char path[64];
        struct stat image;
        snprintf(path, sizeof path, "/vt/image%s", directories[i]);
        if (lstat(path, &image) == 0 && S_ISDIR(image.st_mode) && (image.st_uid != 0 || image.st_gid != 0 || (image.st_mode & 07777) != 0755)) {
            snprintf(path, sizeof path, "/vt/scratch/upper%s", directories[i]);
            if (chown(path, image.st_uid, image.st_gid) == 0) {
                chmod(path, image.st_mode & 07777);
            }
        }
    }
}

static bool root_over_image(const struct config *config, char *why, size_t why_size) {
    if (scratch_prepared && (config->scratch_kept || !config->scratch_on_disk)) {
        snprintf(why, why_size, "scratch: the template has mounted one of another kind");
        return false;
    }
    if (!scratch_prepared && !scratch_with_layers(config, why, why_size)) {
        return false;
    }
    // Here it takes a fraction of what it takes through the overlay.
    if (!mounts_etc(config, "/vt/scratch/upper", why, why_size)) {
        return false;
    }
    if (!config->scratch_kept) {
        copy_image_permissions();
    }
    const char *layers = config->scratch_kept
                             ? "lowerdir=/vt/image,upperdir=/vt/scratch/upper,workdir=/vt/scratch/work"
                             : "lowerdir=/vt/image,upperdir=/vt/scratch/upper,workdir=/vt/scratch/work,volatile";
    if (!mount_at("overlay", "/vt/root", "overlay", MS_NODEV, layers, why, why_size) || !move_into_root(config, why, why_size)) {
        return false;
    }
    if (!make_tmp()) {
        return failed("/tmp", why, why_size);
    }
    return make_directories(config->workdir) || failed("workdir", why, why_size);
}

bool mounts_root(const struct config *config, char *why, size_t why_size) {
    return modules_load("devices", why, why_size) && mount_image(why, why_size) && root_over_image(config, why, why_size);
}

bool mounts_empty_root(const struct config *config, char *why, size_t why_size) {
    // Both fail, for the disks are zeros, but not before they have read. The kernel forgets a disk's bytes when nobody has it open.
    mount_at("/dev/vda", "/vt/image", "squashfs", MS_RDONLY | MS_SILENT, NULL, why, why_size);
    mount_at("/dev/vdb", "/vt/scratch", "ext4", MS_RDONLY | MS_SILENT, NULL, why, why_size);
    return mount_at("image", "/vt/image", "tmpfs", MS_RDONLY, NULL, why, why_size) && root_over_image(config, why, why_size);
}

static bool write_etc(const struct config *config, const char *root, size_t file, const uint8_t *text, size_t length) {
    char path[64];
    snprintf(path, sizeof path, "%s%s", root, ETC_FILES[file]);
    // Where a guest has written, a rename replaces a link of that name instead of following it.
    if (*root == '\0' || config->scratch_kept) {
        return file_replace(path, text, length, 0, 0, 0644);
    }
    if (!scratch_prepared) {
        return file_create(path, text, length, 0644);
    }
    return write(prepared_etc[file], text, length) == (ssize_t)length && close(prepared_etc[file]) == 0;
}

bool mounts_etc(const struct config *config, const char *root, char *why, size_t why_size) {
    char address[INET6_ADDRSTRLEN];
    struct buf hosts = {0};
    struct buf resolv = {0};
    struct buf name = {0};
    struct buf machine = {0};
    unsigned char random[16] = {0};
    // machine-id(5): one that an image brings along would be the same in each of its instances (RT36).
    bool drawn = getrandom(random, sizeof random, 0) == sizeof random;
    random[6] = (unsigned char)((random[6] & 0x0f) | 0x40);
    random[8] = (unsigned char)((random[8] & 0x3f) | 0x80);
    for (size_t i = 0; i < sizeof random; i++) {
        buf_format(&machine, "%02x", random[i]);
    }
    buf_text(&machine, "\n");
    buf_text(&hosts, "127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n");
    if (config->has_network) {
        inet_ntop(AF_INET6, &config->address, address, sizeof address);
        buf_format(&hosts, "%s %s\n", address, config->hostname);
        uint32_t ipv4 = htonl(net_ipv4_address(config));
        buf_format(&hosts, "%s %s\n", inet_ntop(AF_INET, &ipv4, address, sizeof address), config->hostname);
    }
    for (size_t i = 0; i < config->ipv4.dns_count; i++) {
        buf_format(&resolv, "nameserver %s\n", config->ipv4.dns[i]);
    }
    for (size_t i = 0; config->ipv4.dns_count == 0 && i < config->dns_count; i++) {
        inet_ntop(AF_INET6, &config->dns[i], address, sizeof address);
        buf_format(&resolv, "nameserver %s\n", address);
    }
    for (size_t i = 0; i < config->search_count; i++) {
        buf_format(&resolv, "%s%s%s", i == 0 ? "search " : " ", config->search[i], i + 1 == config->search_count ? "\n" : "");
    }
    buf_format(&name, "%s\n", config->hostname);
    const struct buf *contents[ETC_COUNT] = {&name, &hosts, &resolv, &machine};
    // A container has its name from the host, and no right to change it.
    bool named = is_container() || sethostname(config->hostname, strlen(config->hostname)) == 0 || failed("hostname", why, why_size);
    bool done = named && (drawn || failed("getrandom", why, why_size));
    char path[64];
    snprintf(path, sizeof path, "%s/etc", root);
    if (mkdir(path, 0755) < 0 && errno != EEXIST) {
        done = failed("/etc", why, why_size);
    }
    for (size_t i = 0; done && i < ETC_COUNT; i++) {
        done = write_etc(config, root, i, buf_head(contents[i]), buf_length(contents[i])) || failed(ETC_FILES[i], why, why_size);
    }
    buf_free(&hosts);
    buf_free(&resolv);
    buf_free(&name);
    buf_free(&machine);
    return done;
}

void mounts_end(void) {
    freeze_end_all();
    nfs_stop_server();
    binds_flush_and_unmount();
    volumes_unmount();
    FILE *mounts = fopen("/proc/self/mounts", "re");
    char device[256];
    char path[4096];
    while (mounts != NULL && fscanf(mounts, "%255s %4095s %*[^\n]", device, path) == 2) {
        if (strncmp(device, "/dev/vd", 7) == 0 && strcmp(path, "/") != 0) {
            umount2(path, MNT_DETACH);
        }
    }
    if (mounts != NULL) {
        fclose(mounts);
    }
}
