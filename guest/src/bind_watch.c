#include "bind_watch.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "loop.h"

enum {
    // Neither call has a fourth argument. The filter lets a call pass that carries this value there.
    INIT_MARK = 0x76742d69,
    // The shortest IPv6 socket address that the kernel accepts. IPv4 and netlink addresses are shorter, and are not reported.
    MIN_IPV6_LENGTH = offsetof(struct sockaddr_in6, sin6_scope_id),
    BACKLOG = 4096
};

static const struct bind_handler *handler;
static struct watch notifications;

static const char *fd_path(const struct bound_socket *socket, char path[64]) {
    snprintf(path, 64, "/proc/%d/fd/%d", socket->thread, socket->fd);
    return path;
}

bool bound_socket_is_open(const struct bound_socket *socket) {
    char path[64];
    struct stat found;
    return stat(fd_path(socket, path), &found) == 0 && S_ISSOCK(found.st_mode) && found.st_ino == socket->inode;
}

// False unless the call binds a TCP or UDP socket to a fixed IPv6 port.
static bool read_bind(const struct seccomp_notif *call, struct bound_socket *socket) {
    *socket = (struct bound_socket){.thread = (pid_t)call->pid, .fd = (int)call->data.args[0]};
    char path[64];
    char protocol[32] = "";
    struct stat found;
    if (getxattr(fd_path(socket, path), "system.sockprotoname", protocol, sizeof protocol - 1) < 0 ||
        (strcmp(protocol, "TCPv6") != 0 && strcmp(protocol, "MPTCPv6") != 0 && strcmp(protocol, "UDPv6") != 0) || stat(path, &found) < 0) {
        return false;
    }
    socket->inode = found.st_ino;
    socket->udp = strcmp(protocol, "UDPv6") == 0;
    snprintf(path, sizeof path, "/proc/%d/mem", socket->thread);
    int memory = open(path, O_RDONLY | O_CLOEXEC);
    if (memory < 0) {
        return false;
    }
    bool complete = pread(memory, &socket->address, MIN_IPV6_LENGTH, (off_t)call->data.args[1]) == MIN_IPV6_LENGTH;
    close(memory);
    return complete && socket->address.sin6_family == AF_INET6 && socket->address.sin6_port != 0 &&
           !IN6_IS_ADDR_V4MAPPED(&socket->address.sin6_addr);
}

// The C libraries disagree on the type of ioctl's request, and these requests do not fit a signed int.
static bool control(int fd, unsigned long request, void *argument) { return syscall(SYS_ioctl, fd, request, argument) == 0; }

static void on_notification(struct watch *watch, uint32_t events) {
    (void)events;
    struct seccomp_notif call = {0};
    if (!control(watch->fd, SECCOMP_IOCTL_NOTIF_RECV, &call)) {
        return;  // the caller was killed or interrupted
    }
    struct bound_socket socket;
    if (call.data.nr == SYS_listen) {
        handler->listening();
    } else if (read_bind(&call, &socket)) {
        handler->binding(&socket);
    }
    struct seccomp_notif_resp resume = {.id = call.id, .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE};
    control(watch->fd, SECCOMP_IOCTL_NOTIF_SEND, &resume);
}

#define LOAD(field) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field))
// The last two arguments are the numbers of instructions to skip.
#define JUMP(test, value, if_true, if_false) BPF_JUMP(BPF_JMP | test | BPF_K, value, if_true, if_false)

bool bind_watch_start(const struct bind_handler *calls) {
    struct sock_filter filter[] = {
        LOAD(arch),
        JUMP(BPF_JEQ, AUDIT_ARCH_X86_64, 0, 8),
        LOAD(nr),
        JUMP(BPF_JEQ, SYS_listen, 3, 0),
        JUMP(BPF_JEQ, SYS_bind, 0, 5),
        LOAD(args[2]),
        JUMP(BPF_JGE, MIN_IPV6_LENGTH, 0, 3),
        LOAD(args[3]),
        JUMP(BPF_JEQ, INIT_MARK, 1, 0),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
    };
    struct sock_fprog program = {.len = sizeof filter / sizeof *filter, .filter = filter};
    const unsigned long flags = SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_SPEC_ALLOW;
    // Since Linux 5.19 a signal handler no longer interrupts a call that init has received.
    long fd = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags | SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV, &program);
    if (fd < 0 && errno == EINVAL) {
        fd = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, &program);
    }
    if (fd < 0) {
        return false;
    }
    handler = calls;
    notifications = (struct watch){.fd = (int)fd, .ready = on_notification};
    watch_for(&notifications, EPOLLIN);
    return true;
}

bool bind_watch_bind(int fd, const struct sockaddr_in6 *address) { return syscall(SYS_bind, fd, address, sizeof *address, INIT_MARK) == 0; }

bool bind_watch_listen(int fd, const struct sockaddr_in6 *address) {
    return bind_watch_bind(fd, address) && syscall(SYS_listen, fd, BACKLOG, 0, INIT_MARK) == 0;
}
