// Reports the bind(2) and listen(2) calls of every process that init starts, before they take effect. A seccomp filter pauses the
// call, init is notified, and the call resumes unchanged: see seccomp_unotify(2). This is not a security boundary.
#ifndef VT_BIND_WATCH_H
#define VT_BIND_WATCH_H

#include <netinet/in.h>
#include <stdbool.h>
#include <sys/types.h>

// A TCP or UDP socket of the workload that is bound, or is about to be bound, to a fixed IPv6 port.
struct bound_socket {
    struct sockaddr_in6 address;
    pid_t thread;
    int fd;
    ino_t inode;
    bool udp;
};

struct bind_handler {
    void (*binding)(const struct bound_socket *socket);
    void (*listening)(void);
};

// Installs the filter on init itself, so every child inherits it. False with errno.
bool bind_watch_start(const struct bind_handler *handler);
// Whether the descriptor still refers to the same socket.
bool bound_socket_is_open(const struct bound_socket *socket);
// bind(2) and listen(2) for init, which would deadlock waiting for its own answer if it called them directly.
bool bind_watch_bind(int fd, const struct sockaddr_in6 *address);
bool bind_watch_listen(int fd, const struct sockaddr_in6 *address);

#endif
