#include "relay.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include "buf.h"
#include "loop.h"

enum { CHUNK = 65536 };

struct side {
    struct watch watch;  // first member: handlers cast it back
    struct relay *relay;
    bool blocked;  // its bytes wait until the other side is writable
    bool ended;    // its end of file has been passed on
};

struct relay {
    struct side client;
    struct side server;
    void (*refused)(void);  // NULL once connected
};

static int relays;
static int open_servers;

int relay_count(void) { return relays; }

bool relay_is_drained(void) { return open_servers == 0; }

static void reset_on_close(int fd) {
    struct linger immediately = {.l_onoff = 1};
    setsockopt(fd, SOL_SOCKET, SO_LINGER, &immediately, sizeof immediately);
}

void relay_reset(int fd) {
    reset_on_close(fd);
    close(fd);
}

static void relay_free(struct relay *relay) {
    relays--;
    open_servers -= !relay->server.ended;
    watch_close(&relay->client.watch);
    watch_close(&relay->server.watch);
    free(relay);
}

static void relay_abort(struct relay *relay) {
    reset_on_close(relay->client.watch.fd);
    reset_on_close(relay->server.watch.fd);
    if (relay->refused != NULL) {
        relay->refused();
    }
    relay_free(relay);
}

// Moves one chunk. False if either connection is broken.
static bool pump(struct side *from, struct side *to) {
    static char chunk[CHUNK];
    from->blocked = false;
    ssize_t got = recv(from->watch.fd, chunk, sizeof chunk, MSG_PEEK);
    if (got < 0) {
        return errno == EAGAIN;
    }
    if (got == 0) {
        from->ended = true;
        open_servers -= from == &from->relay->server;
        shutdown(to->watch.fd, SHUT_WR);
        return true;
    }
    ssize_t sent = send(to->watch.fd, chunk, (size_t)got, MSG_NOSIGNAL);
    from->blocked = sent < got;
    if (sent < 0) {
        return errno == EAGAIN;
    }
    return recv(from->watch.fd, chunk, (size_t)sent, MSG_TRUNC) == sent;  // discards without copying
}

static void rewatch(struct side *side, const struct side *other) {
    uint32_t events = (side->ended || side->blocked ? 0u : EPOLLIN) | (other->blocked ? EPOLLOUT : 0u);
    // An idle side is still watched for resets, except after shutdown(2): then epoll would report EPOLLHUP forever.
    watch_for(&side->watch, events == 0 && !other->ended ? EPOLLERR : events);
}

static void on_ready(struct watch *watch, uint32_t events) {
    struct side *side = (struct side *)watch;
    struct relay *relay = side->relay;
    struct side *other = side == &relay->client ? &relay->server : &relay->client;
    bool intact = (events & EPOLLERR) == 0;
    if (intact && side == &relay->server) {
        relay->refused = NULL;
    }
    // Also after a reset: a server that answers and closes with unread input resets the connection behind its answer.
    if ((events & EPOLLIN) && !side->ended && relay->refused == NULL) {
        intact = pump(side, other) && intact;
    }
    if (intact && (events & EPOLLOUT) && other->blocked) {
        intact = pump(other, side);
    }
    if (!intact) {
        relay_abort(relay);
    } else if (side->ended && other->ended) {
        relay_free(relay);
    } else {
        rewatch(side, other);
        rewatch(other, side);
    }
}

void relay_start(int client, int server, void (*refused)(void)) {
    struct relay *relay = vt_alloc(sizeof *relay);
    *relay = (struct relay){.client = {.watch = {.fd = client, .ready = on_ready}, .relay = relay, .blocked = true},
                            .server = {.watch = {.fd = server, .ready = on_ready}, .relay = relay},
                            .refused = refused};
    relays++;
    open_servers++;
    rewatch(&relay->client, &relay->server);
    rewatch(&relay->server, &relay->client);
}
