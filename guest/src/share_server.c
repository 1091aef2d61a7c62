#include "share_server.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/tcp.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "ack.h"
#include "bind_watch.h"
#include "log.h"
#include "loop.h"
#include "nfs.h"

enum { MAX_CLIENTS = 512, PROBE_SECONDS = 2 };
// Longer than the host pauses a guest for a snapshot.
enum { SILENCE_MS = 15 * 60 * 1000 };

enum state { FREE, GRANTED, CONNECTED, QUEUED, MOUNTING, MOUNTED };

struct client {
    struct watch watch;  // first, so that a watch is its client
    enum state state;
    struct in6_addr address;
    char token[SHARE_TOKEN_BYTES];
    enum nfs_access access[CONFIG_VOLUMES];
};

static struct {
    const struct config *config;  // NULL unless this guest serves
    bool with_nfs;
    bool draining;
    pid_t idle;
    struct watch listener;
    struct client clients[MAX_CLIENTS];
} server;

int share_socket(int flags) {
    static const int options[][3] = {{SOL_SOCKET, SO_KEEPALIVE, 1},
                                     {IPPROTO_TCP, TCP_KEEPIDLE, PROBE_SECONDS},
                                     {IPPROTO_TCP, TCP_KEEPINTVL, PROBE_SECONDS},
                                     {IPPROTO_TCP, TCP_USER_TIMEOUT, SILENCE_MS}};
    int fd = socket(AF_INET6, SOCK_STREAM | SOCK_CLOEXEC | flags, 0);
    for (size_t i = 0; fd >= 0 && i < sizeof options / sizeof *options; i++) {
        setsockopt(fd, options[i][0], options[i][1], &options[i][2], sizeof options[i][2]);
    }
    return fd;
}

static struct client *in_state(enum state state) {
    for (size_t i = 0; i < MAX_CLIENTS; i++) {
        if (server.clients[i].state == state) {
            return &server.clients[i];
        }
    }
    return NULL;
}

static struct client *at_address(const struct in6_addr *address) {
    for (size_t i = 0; i < MAX_CLIENTS; i++) {
        if (server.clients[i].state != FREE && memcmp(&server.clients[i].address, address, sizeof *address) == 0) {
            return &server.clients[i];
        }
    }
    return NULL;
}

// A failure shows as the end of the connection.
static void tell(const struct client *client, char what) { send(client->watch.fd, &what, 1, MSG_NOSIGNAL); }

static void drop(struct client *client) {
    if (server.with_nfs && !nfs_deny(&client->address)) {
        log_system("stopping, because the access of a client could not be revoked: %s", strerror(errno));
        kill(server.idle, SIGKILL);
    }
    watch_close(&client->watch);
    client->state = FREE;
}

static void advance(void) {
    if (in_state(MOUNTING) != NULL) {
        return;
    }
    struct client *next = in_state(QUEUED);
    if (next != NULL) {
        next->state = MOUNTING;
        tell(next, SHARE_TURN);
    } else if (server.draining && in_state(MOUNTED) == NULL) {
        kill(server.idle, SIGTERM);
    }
}

static bool allow(const struct client *client) {
    if (server.with_nfs && !nfs_allow(server.config, (size_t)(client - server.clients), &client->address, client->access)) {
        log_system("cannot export the volumes: %s", strerror(errno));
        return false;
    }
    return true;
}

static void on_client(struct watch *watch, uint32_t events) {
    (void)events;
    struct client *client = (struct client *)watch;
    char bytes[SHARE_TOKEN_BYTES];
    ssize_t length = read(watch->fd, bytes, sizeof bytes);
    if (length < 0 && errno == EAGAIN) {
        return;
    }
    if (client->state == CONNECTED && length == sizeof bytes && memcmp(bytes, client->token, sizeof bytes) == 0 && allow(client)) {
        client->state = QUEUED;
    } else if (client->state == MOUNTING && length == 1 && bytes[0] == SHARE_MOUNTED) {
        client->state = MOUNTED;
    } else {
        drop(client);
    }
    advance();
}

static void on_connection(struct watch *listener, uint32_t events) {
    (void)events;
    struct sockaddr_in6 peer;
    socklen_t size = sizeof peer;
    int fd = accept4(listener->fd, (struct sockaddr *)&peer, &size, SOCK_CLOEXEC | SOCK_NONBLOCK);
    if (fd < 0) {
        return;
    }
    struct client *client = at_address(&peer.sin6_addr);
    if (client == NULL || client->state != GRANTED) {
        close(fd);
        return;
    }
    client->state = CONNECTED;
    client->watch.fd = fd;
    watch_for(&client->watch, EPOLLIN);
}

static pid_t start_idle_process(void) {
    pid_t pid = fork();
    if (pid == 0) {
        sigset_t term;  // blocked, as in init
        int number;
        sigemptyset(&term);
        sigaddset(&term, SIGTERM);
        setsid();
        syscall(SYS_close_range, 0, ~0U, 0);
        _exit(sigwait(&term, &number));
    }
    return pid;
}

pid_t share_server_start(const struct config *config, bool with_nfs) {
    struct sockaddr_in6 address = {.sin6_family = AF_INET6, .sin6_port = htons(SHARE_PORT), .sin6_addr = config->address};
    server.listener = (struct watch){.fd = share_socket(SOCK_NONBLOCK), .ready = on_connection};
    if (server.listener.fd < 0 || !bind_watch_listen(server.listener.fd, &address) ||
        (with_nfs && !nfs_start_server(config)) || (server.idle = start_idle_process()) < 0) {
        return -1;
    }
    server.config = config;
    server.with_nfs = with_nfs;
    watch_for(&server.listener, EPOLLIN);
    return server.idle;
}

static bool add_access(struct client *client, const struct json *share) {
    const char *path = json_text(share, "path");
    const struct json *read_only = json_member(share, "read_only");
    for (size_t i = 0; path != NULL && read_only != NULL && i < server.config->volume_count; i++) {
        if (strcmp(server.config->volumes[i].path, path) == 0) {
            client->access[i] = read_only->type == JSON_FALSE ? NFS_WRITE : NFS_READ;
            return true;
        }
    }
    return false;
}

// Returns NULL, or the detail of the refusal.
static const char *grant(const struct json *message) {
    struct client client = {.watch = {.fd = -1, .ready = on_client}, .state = GRANTED};
    const char *address = json_text(message, "address");
    const char *token = json_text(message, "boot_id");
    const struct json *shares = json_member(message, "shares");
    if (server.config == NULL || server.draining) {
        return "not_running";
    }
    if (address == NULL || token == NULL || shares == NULL || inet_pton(AF_INET6, address, &client.address) != 1) {
        return "message_invalid";
    }
    snprintf(client.token, sizeof client.token, "%s", token);
    for (const struct json *share = shares->child; share != NULL; share = share->next) {
        if (!add_access(&client, share)) {
            return "not_mounted";
        }
    }
    share_server_revoke(&client.address);
    struct client *slot = in_state(FREE);
    if (slot == NULL) {
        return "busy";
    }
    *slot = client;
    return NULL;
}

void share_server_grant(const struct json *message) {
    const char *refused = grant(message);
    acknowledge(message, refused == NULL, refused == NULL ? "" : refused, "");
}

void share_server_revoke(const struct in6_addr *address) {
    struct client *client = at_address(address);
    if (client != NULL) {
        drop(client);
        advance();
    }
}

void share_server_drain(void) {
    server.draining = true;
    for (size_t i = 0; i < MAX_CLIENTS; i++) {
        if (server.clients[i].state >= MOUNTING) {
            tell(&server.clients[i], SHARE_STOP);
        } else if (server.clients[i].state != FREE) {
            drop(&server.clients[i]);
        }
    }
    advance();
}
