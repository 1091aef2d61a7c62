#include "binds.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "container.h"
#include "files.h"
#include "identity.h"
#include "log.h"
#include "loop.h"
#include "nfs.h"
#include "share_server.h"
#include "volumes.h"

static struct {
    const struct config *config;  // NULL without bind mounts
    void (*listener)(enum binds_event);
    pid_t child;
    struct watch session;
    bool lost;
} binds = {.session.fd = -1};

// In the child, which reaches the log only through the workload's pipe.
static void require(bool done, const char *what, const char *path) {
    if (!done) {
        dprintf(log_stderr_fd(), "vt: cannot %s%s: %s\n", what, path, strerror(errno));
        _exit(1);
    }
}

static bool await_turn(int session, const struct in6_addr *server) {
    struct sockaddr_in6 address = {.sin6_family = AF_INET6, .sin6_port = htons(SHARE_PORT), .sin6_addr = *server};
    char token[SHARE_TOKEN_BYTES] = {0};
    char answer = 0;
    snprintf(token, sizeof token, "%.63s", identity()->boot_id);
    errno = ECONNRESET;
    return connect(session, (struct sockaddr *)&address, sizeof address) == 0 &&
           send(session, token, sizeof token, MSG_NOSIGNAL) == sizeof token && read(session, &answer, 1) == 1 && answer == SHARE_TURN;
}

static void set_up(const struct config *config, int session) {
    char image[32] = "/run/vt/image";
    bool shares = config->share_count > 0;
    volumes_initialize_deferred(config);
    require(!shares || await_turn(session, &config->share_server), "reach the server of the shared volumes", "");
    if (!is_container()) {
        int uncovered = mount_point_clone(AT_FDCWD, "/");
        require(uncovered >= 0, "open the image", "");
        snprintf(image, sizeof image, "/proc/self/fd/%d", uncovered);
        require(!shares || nfs_mount(config), "mount the shared volumes", "");
        for (size_t i = 0; i < config->bind_count; i++) {
            require(mount_point_bind("/", &config->binds[i]), "mount a volume at ", config->binds[i].path);
        }
    }
    require(config->bind_count == 0 || chmod(CONFIG_VOLUME_ROOT, 0700) == 0, "protect ", CONFIG_VOLUME_ROOT);
    for (size_t i = 0; i < config->bind_count; i++) {
        require(volumes_initialize_bind(config, &config->binds[i], image), "copy the image's files to the volume at ", config->binds[i].path);
    }
    make_directories(config->workdir);  // a failure shows when the workload starts
    require(!shares || send(session, &(char){SHARE_MOUNTED}, 1, MSG_NOSIGNAL) == 1, "reach the server of the shared volumes", "");
}

static void lose_server(void) {
    binds.lost = true;
    watch_close(&binds.session);
    binds.listener(BINDS_SERVER_LOST);
}

static void on_session(struct watch *watch, uint32_t events) {
    (void)events;
    char what;
    if (recv(watch->fd, &what, 1, MSG_DONTWAIT) == 1 && what == SHARE_STOP) {
        binds.listener(BINDS_SERVER_STOPPING);
    } else {
        lose_server();
    }
}

void binds_start(const struct config *config, void (*listener)(enum binds_event)) {
    binds.config = config;
    binds.listener = listener;
    binds.session = (struct watch){.fd = config->share_count > 0 ? share_socket(0) : -1, .ready = on_session};
    binds.child = fork();
    if (binds.child == 0) {
        set_up(config, binds.session.fd);
        _exit(0);
    }
    if (binds.child < 0) {
        listener(BINDS_FAILED);
    }
}

bool binds_child_ended(pid_t pid, int status) {
    if (pid != binds.child) {
        return false;
    }
    binds.child = 0;
    bool mounted = WIFEXITED(status) && WEXITSTATUS(status) == 0;
    if (mounted && binds.session.fd >= 0) {
        watch_for(&binds.session, EPOLLIN);
    }
    binds.listener(mounted ? BINDS_MOUNTED : BINDS_FAILED);
    return true;
}

void binds_peer_ended(const struct in6_addr *address) {
    if (binds.session.fd >= 0 && memcmp(address, &binds.config->share_server, sizeof *address) == 0) {
        lose_server();
    }
}

void binds_flush_and_unmount(void) {
    const struct config *config = binds.config;
    if (binds.lost) {  // any access to a shared volume would block
        for (size_t i = 0; i < config->volume_count; i++) {
            int volume = open(config->volumes[i].path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
            syncfs(volume);
            close(volume);
        }
        return;
    }
    sync();
    for (size_t i = config == NULL ? 0 : config->bind_count; i > 0; i--) {
        volumes_unmount_path(config->binds[i - 1].path);
    }
    for (size_t i = 0; config != NULL && i < config->share_count; i++) {
        volumes_unmount_path(config->shares[i].path);
    }
    watch_close(&binds.session);
}
