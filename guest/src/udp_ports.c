#include "udp_ports.h"

#include <arpa/inet.h>
#include <sys/socket.h>

#include "loop.h"
#include "net.h"

enum { BATCH = 32, RETRY_MS = 1000 };

struct port {
    struct watch watch;  // first member: the handler casts it back. fd is -1 while the workload has the port
    in_port_t number;    // in network byte order
    struct bound_socket claim;
};

struct flow {
    struct watch watch;  // first member
    const struct port *port;
    struct sockaddr_in6 client;
    uint64_t last_use;
};

static const struct config *config;
static uint32_t (*client_alias)(const struct in6_addr *client);
static struct port ports[CONFIG_UDP_PORTS];
static size_t port_count;
static struct flow flows[UDP_MAX_FLOWS];
static size_t flow_count;
static uint64_t uses;
static struct timer retry;
static char datagram[1 << 16];

// The socket is not connected, because a server on 0.0.0.0 may reply from any of the guest's addresses.
static void on_reply(struct watch *watch, uint32_t events) {
    (void)events;
    const struct flow *flow = (struct flow *)watch;
    for (int i = 0; i < BATCH; i++) {
        struct sockaddr_in from;
        socklen_t length = sizeof from;
        ssize_t size = recvfrom(watch->fd, datagram, sizeof datagram, 0, (struct sockaddr *)&from, &length);
        if (size < 0) {
            return;
        }
        if (from.sin_port == flow->port->number && flow->port->watch.fd >= 0) {
            sendto(flow->port->watch.fd, datagram, (size_t)size, 0, (const struct sockaddr *)&flow->client, sizeof flow->client);
        }
    }
}

// Finds or opens the client's flow. NULL if it gets no socket.
static struct flow *flow_of(const struct port *port, const struct sockaddr_in6 *client) {
    struct flow *oldest = flows;
    for (struct flow *each = flows; each < flows + flow_count; each++) {
        if (each->port == port && each->client.sin6_port == client->sin6_port &&
            IN6_ARE_ADDR_EQUAL(&each->client.sin6_addr, &client->sin6_addr)) {
            return each;
        }
        oldest = each->last_use < oldest->last_use ? each : oldest;
    }
    struct watch watch = {.fd = socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0), .ready = on_reply};
    struct sockaddr_in from = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(client_alias(&client->sin6_addr))};
    if (watch.fd < 0 || bind(watch.fd, (struct sockaddr *)&from, sizeof from) < 0) {
        watch_close(&watch);
        return NULL;
    }
    struct flow *flow = oldest;
    if (flow_count < UDP_MAX_FLOWS) {
        flow = &flows[flow_count++];
    } else {
        watch_close(&flow->watch);
    }
    *flow = (struct flow){.watch = watch, .port = port, .client = *client};
    watch_for(&flow->watch, EPOLLIN);
    return flow;
}

static void on_request(struct watch *watch, uint32_t events) {
    (void)events;
    const struct port *port = (struct port *)watch;
    struct sockaddr_in to = {.sin_family = AF_INET, .sin_port = port->number, .sin_addr.s_addr = htonl(net_ipv4_address(config))};
    for (int i = 0; i < BATCH; i++) {
        struct sockaddr_in6 client;
        socklen_t length = sizeof client;
        ssize_t size = recvfrom(watch->fd, datagram, sizeof datagram, 0, (struct sockaddr *)&client, &length);
        if (size < 0) {
            return;
        }
        struct flow *flow = flow_of(port, &client);
        if (flow != NULL) {
            flow->last_use = ++uses;
            sendto(flow->watch.fd, datagram, (size_t)size, 0, (struct sockaddr *)&to, sizeof to);
        }
    }
}

static bool take(struct port *port) {
    if (bound_socket_is_open(&port->claim)) {
        return false;
    }
    struct sockaddr_in6 local = {.sin6_family = AF_INET6, .sin6_port = port->number, .sin6_addr = config->address};
    port->watch.fd = socket(AF_INET6, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (port->watch.fd < 0 || !bind_watch_bind(port->watch.fd, &local)) {
        watch_close(&port->watch);
        return false;
    }
    watch_for(&port->watch, EPOLLIN);
    return true;
}

// Closing a socket is not reported, so this repeats while the workload has any of the ports.
static void take_free_ports(struct timer *timer) {
    for (struct port *port = ports; port < ports + port_count; port++) {
        if (port->watch.fd < 0 && !take(port)) {
            timer_set(timer, RETRY_MS);
        }
    }
}

void udp_ports_release(const struct bound_socket *socket) {
    const struct in6_addr *address = &socket->address.sin6_addr;
    for (struct port *port = ports; port < ports + port_count; port++) {
        if (port->number == socket->address.sin6_port && (IN6_IS_ADDR_UNSPECIFIED(address) || IN6_ARE_ADDR_EQUAL(address, &config->address))) {
            port->claim = *socket;
            watch_close(&port->watch);
            timer_set(&retry, RETRY_MS);
        }
    }
}

void udp_ports_start(const struct config *with_network, uint32_t (*alias)(const struct in6_addr *client)) {
    config = with_network;
    client_alias = alias;
    for (; port_count < config->udp_port_count; port_count++) {
        ports[port_count] = (struct port){.watch = {.fd = -1, .ready = on_request}, .number = htons(config->udp_ports[port_count])};
    }
    retry.fire = take_free_ports;
    take_free_ports(&retry);
}
