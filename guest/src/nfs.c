#include "nfs.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "bind_watch.h"
#include "files.h"

#define MODULES "/run/vt/modules"
#define NFSD "/proc/fs/nfsd"
// The latest expiry time that the caches of Linux 6.1 accept.
#define NEVER "2147483647"

enum { NFS_PORT = 2049 };

// From the kernel's linux/nfsd/export.h.
enum { EXPORT_READ_ONLY = 1, EXPORT_NO_SUBTREE_CHECK = 0x400, EXPORT_FSID = 0x2000 };

// The file `role` lists the modules in the order of their insertion.
static bool load_modules(const char *directory, const char *role) {
    char path[128];
    char list[512];
    snprintf(path, sizeof path, "%s/%s", directory, role);
    if (file_read(path, list, sizeof list) < 0) {
        return false;
    }
    for (const char *name = strtok(list, "\n"); name != NULL; name = strtok(NULL, "\n")) {
        snprintf(path, sizeof path, "%s/%s", directory, name);
        int fd = open(path, O_RDONLY | O_CLOEXEC);
        if (fd < 0 || syscall(SYS_finit_module, fd, "", 0) < 0) {
            return false;
        }
        close(fd);
    }
    return true;
}

bool nfs_prepare_server(void) {
    // The root is an overlay, which cannot be exported.
    return make_directories(CONFIG_VOLUME_ROOT) && mount("exports", CONFIG_VOLUME_ROOT, "tmpfs", 0, "mode=0755,size=64k") == 0;
}

bool nfs_start_server(const struct config *config) {
    struct sockaddr_in6 address = {.sin6_family = AF_INET6, .sin6_port = htons(NFS_PORT), .sin6_addr = config->address};
    int listener = socket(AF_INET6, SOCK_STREAM | SOCK_CLOEXEC, 0);
    char number[16];
    snprintf(number, sizeof number, "%d\n", listener);
    const char *const settings[][2] = {
        {"/proc/sys/fs/leases-enable", "0\n"},  // no delegations: a paused client would block the files that it has read
        {NFSD "/versions", "-3\n"},
        {NFSD "/nfsv4leasetime", "30\n"},  // how long the locks of a crashed client last
        {NFSD "/nfsv4gracetime", "10\n"},  // the minimum
        {NFSD "/max_block_size", "262144\n"},
        {NFSD "/portlist", number},
        {NFSD "/threads", "8\n"},
    };
    bool started = listener >= 0 && bind_watch_listen(listener, &address) &&
                   make_directories("/var/lib/nfs/v4recovery") && load_modules("", "server") && mount("nfsd", NFSD, "nfsd", 0, NULL) == 0;
    for (size_t i = 0; started && i < sizeof settings / sizeof *settings; i++) {
        started = file_write_existing(settings[i][0], settings[i][1]);
    }
    if (started) {
        // No client outlives its server, so none has locks to reclaim. A kernel that cannot track clients in the recovery directory
        // refuses this, and the first clients then wait for the end of the grace period.
        file_write_existing(NFSD "/v4_end_grace", "Y\n");
        close(listener);
    }
    return started;
}

void nfs_stop_server(void) { file_write_existing(NFSD "/threads", "0\n"); }

static bool set_entry(const char *cache, const char *format, ...) __attribute__((format(printf, 2, 3)));

// Fills a cache that rpc.mountd would fill on demand. An entry that ends after its expiry time denies access.
static bool set_entry(const char *cache, const char *format, ...) {
    char path[64];
    char line[256];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(line, sizeof line, format, arguments);
    va_end(arguments);
    snprintf(path, sizeof path, "/proc/net/rpc/%s/channel", cache);
    return file_write_existing(path, line);
}

static bool set_export(size_t slot, const char *path, size_t fsid, enum nfs_access access) {
    int flags = EXPORT_NO_SUBTREE_CHECK | EXPORT_FSID | (access == NFS_READ ? EXPORT_READ_ONLY : 0);
    bool exported = access == NFS_DENIED ? set_entry("nfsd.export", "c%zu %s " NEVER "\n", slot, path)
                                         : set_entry("nfsd.export", "c%zu %s " NEVER " %d 65534 65534 %zu\n", slot, path, flags, fsid);
    return exported && set_entry("nfsd.fh", "c%zu 1 \\x%02zx000000 " NEVER " %s\n", slot, fsid, access == NFS_DENIED ? "" : path);
}

bool nfs_allow(const struct config *config, size_t slot, const struct in6_addr *client, const enum nfs_access access[]) {
    char text[INET6_ADDRSTRLEN];
    bool allowed = set_entry("auth.unix.ip", "nfsd %s " NEVER " c%zu\n", inet_ntop(AF_INET6, client, text, sizeof text), slot) &&
                   set_export(slot, CONFIG_VOLUME_ROOT, 0, NFS_READ);
    for (size_t i = 0; allowed && i < config->volume_count; i++) {
        allowed = set_export(slot, config->volumes[i].path, i + 1, access[i]);
    }
    return allowed;
}

bool nfs_deny(const struct in6_addr *client) {
    char text[INET6_ADDRSTRLEN];
    return set_entry("auth.unix.ip", "nfsd %s " NEVER "\n", inet_ntop(AF_INET6, client, text, sizeof text));
}

bool nfs_mount(const struct config *config) {
    char device[16];
    snprintf(device, sizeof device, "/dev/vd%c", (char)('c' + config->volume_count));
    if (mkdir(MODULES, 0700) < 0 || mount(device, MODULES, "squashfs", MS_RDONLY, NULL) < 0 || !load_modules(MODULES, "client") ||
        umount(MODULES) < 0) {
        return false;
    }
    char server[INET6_ADDRSTRLEN];
    char options[256];
    inet_ntop(AF_INET6, &config->share_server, server, sizeof server);
    // A file that another client creates is visible immediately, and other changes to names and attributes within a second.
    snprintf(options, sizeof options, "vers=4.2,proto=tcp6,addr=%s,clientaddr=::,sec=sys,hard,actimeo=1,lookupcache=positive", server);
    for (size_t i = 0; i < config->share_count; i++) {
        const struct config_share *share = &config->shares[i];
        char source[128];
        snprintf(source, sizeof source, "[%s]:%.64s", server, strrchr(share->path, '/'));
        if (!make_directories(share->path) ||
            mount(source, share->path, "nfs4", MS_NODEV | MS_NOATIME | (share->read_only ? MS_RDONLY : 0), options) < 0) {
            return false;
        }
    }
    return true;
}
