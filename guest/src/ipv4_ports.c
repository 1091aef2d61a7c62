#include "ipv4_ports.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/tcp.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include "bind_watch.h"
#include "frame.h"
#include "initlog.h"
#include "listeners.h"
#include "loop.h"
#include "net.h"
#include "relay.h"
#include "udp_ports.h"

enum {
    MAX_PORTS = 256,
    MAX_CLAIMS = 64,
    MAX_FILES = 65536,
    RESERVED_FILES = MAX_PORTS + 256,  // for the ports, the control channel and exec sessions
    ACCEPT_BATCH = 64,
    KEEPALIVE_IDLE_S = 300,
    // A reported call takes effect a moment later, so each is followed by scans at growing intervals.
    FIRST_SCAN_MS = 4,
    SCAN_BACKOFF = 4,
    MAX_SCAN_MS = 16384,
    POLL_MS = 1000  // without the bind watch
};

struct port {
    struct watch watch;  // first member: the handler casts it back. fd is -1 while init does not listen
    uint16_t number;     // 0: this entry is free
    bool wildcard;       // the workload listens on 0.0.0.0 rather than on the instance's IPv4 address
    bool seen;           // in the current scan
};

static const struct config *config;
static struct port ports[MAX_PORTS];
// The workload's newest IPv6 sockets. Between bind(2) and listen(2) the kernel would still let init take their ports.
static struct bound_socket claims[MAX_CLAIMS];
static size_t next_claim;
static int max_relays;
static bool watching;
static struct timer scan;
static uint64_t scan_delay_ms;

static void scan_soon(void) {
    if (!scan.set || scan_delay_ms != FIRST_SCAN_MS) {
        scan_delay_ms = FIRST_SCAN_MS;
        timer_set(&scan, scan_delay_ms);
    }
}

static void set_option(int fd, int level, int name, int value) { setsockopt(fd, level, name, &value, sizeof value); }

static struct sockaddr_in ipv4_socket_address(uint32_t address, uint16_t port) {
    return (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(port), .sin_addr.s_addr = htonl(address)};
}

// A stable address in the guest's /16 for each client, so that per-client limits in a server keep telling clients apart. The first 256
// addresses, among them the guest's own, and those that end in .0 or .255 are left out.
static uint32_t client_alias(const struct in6_addr *client) {
    uint32_t hash = crc32c(0, client, sizeof *client);
    return (net_relay_address(config) & 0xffff0000) | (1 + (hash >> 16) % 255) << 8 | (1 + (hash & 0xffff) % 254);
}

// A socket that is connecting to the workload on behalf of `client`, or -1.
static int connect_to_workload(const struct port *port, const struct in6_addr *client) {
    bool local = port->wildcard && (IN6_IS_ADDR_LOOPBACK(client) || IN6_ARE_ADDR_EQUAL(client, &config->address));
    struct sockaddr_in from = ipv4_socket_address(local ? INADDR_LOOPBACK : client_alias(client), 0);
    struct sockaddr_in to = ipv4_socket_address(local ? INADDR_LOOPBACK : net_ipv4_address(config), port->number);
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (fd < 0) {
        return -1;
    }
    set_option(fd, IPPROTO_TCP, TCP_NODELAY, 1);
    set_option(fd, IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, 1);
    if (bind(fd, (struct sockaddr *)&from, sizeof from) < 0 ||
        (connect(fd, (struct sockaddr *)&to, sizeof to) < 0 && errno != EINPROGRESS)) {
        close(fd);
        return -1;
    }
    return fd;
}

static void accept_clients(const struct port *port) {
    for (int i = 0; i < ACCEPT_BATCH; i++) {
        struct sockaddr_in6 peer;
        socklen_t length = sizeof peer;
        int client = accept4(port->watch.fd, (struct sockaddr *)&peer, &length, SOCK_NONBLOCK | SOCK_CLOEXEC);
        if (client < 0) {
            return;
        }
        int server = relay_count() < max_relays ? connect_to_workload(port, &peer.sin6_addr) : -1;
        if (server < 0) {
            relay_reset(client);
        } else {
            relay_start(client, server, scan_soon);
        }
    }
}

static void on_client(struct watch *watch, uint32_t events) {
    (void)events;
    accept_clients((struct port *)watch);
}

// Whether the workload has a socket that a listener of init on `address` would collide with.
static bool is_claimed(uint16_t port, const struct in6_addr *address) {
    for (size_t i = 0; i < MAX_CLAIMS; i++) {
        const struct in6_addr *bound = &claims[i].address.sin6_addr;
        bool overlaps = IN6_IS_ADDR_UNSPECIFIED(address) || IN6_IS_ADDR_UNSPECIFIED(bound) || IN6_ARE_ADDR_EQUAL(bound, address);
        if (claims[i].address.sin6_port == htons(port) && overlaps && bound_socket_is_open(&claims[i])) {
            return true;
        }
    }
    return false;
}

static bool listen_on(struct port *port, const struct in6_addr *address) {
    int fd = is_claimed(port->number, address) ? -1 : socket(AF_INET6, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (fd < 0) {
        return false;
    }
    set_option(fd, IPPROTO_IPV6, IPV6_V6ONLY, 1);
    set_option(fd, SOL_SOCKET, SO_REUSEADDR, 1);
    // Accepted sockets inherit these. The workload's own keepalive reaches only as far as init.
    set_option(fd, IPPROTO_TCP, TCP_NODELAY, 1);
    set_option(fd, SOL_SOCKET, SO_KEEPALIVE, 1);
    set_option(fd, IPPROTO_TCP, TCP_KEEPIDLE, KEEPALIVE_IDLE_S);
    struct sockaddr_in6 local = {.sin6_family = AF_INET6, .sin6_port = htons(port->number), .sin6_addr = *address};
    if (!bind_watch_listen(fd, &local)) {
        close(fd);
        return false;
    }
    port->watch.fd = fd;
    watch_for(&port->watch, EPOLLIN);
    return true;
}

static struct port *find_port(uint16_t number) {
    for (size_t i = 0; i < MAX_PORTS; i++) {
        if (ports[i].number == number) {
            return &ports[i];
        }
    }
    return NULL;
}

static void note_listener(const struct listener *listener, void *context) {
    (void)context;
    uint32_t address;
    if (!listener_ipv4(listener, &address) || (address != INADDR_ANY && address != net_ipv4_address(config))) {
        return;
    }
    struct port *port = find_port(listener->port);
    if (port == NULL && (port = find_port(0)) != NULL) {
        *port = (struct port){.watch = {.fd = -1, .ready = on_client}, .number = listener->port};
    }
    if (port != NULL) {
        port->seen = true;
        port->wildcard = address == INADDR_ANY;
    }
}

// Returns whether the workload has any IPv4 listener.
static bool reconcile(void) {
    bool any = false;
    listeners_visit(note_listener, NULL);
    for (struct port *port = ports; port < ports + MAX_PORTS; port++) {
        if (port->number != 0 && !port->seen) {
            watch_close(&port->watch);
            port->number = 0;
        } else if (port->seen && port->watch.fd < 0 && !listen_on(port, &in6addr_any)) {
            listen_on(port, &config->address);  // works if the workload has only [::1] besides 0.0.0.0
        }
        any = any || port->seen;
        port->seen = false;
    }
    return any;
}

void ipv4_ports_reconcile(void) {
    if (config != NULL) {
        reconcile();
    }
}

// Closing a socket is not reported, so scans continue for as long as there is an IPv4 listener.
static void on_scan(struct timer *timer) {
    bool any = config != NULL && reconcile();
    bool settled = scan_delay_ms >= MAX_SCAN_MS;
    scan_delay_ms = settled ? MAX_SCAN_MS : scan_delay_ms * SCAN_BACKOFF;
    if (!watching || any || !settled) {
        timer_set(timer, watching ? scan_delay_ms : POLL_MS);
    }
}

static void on_binding(const struct bound_socket *socket) {
    if (socket->udp) {
        udp_ports_release(socket);
        return;
    }
    claims[next_claim++ % MAX_CLAIMS] = *socket;
    struct port *port = find_port(ntohs(socket->address.sin6_port));
    if (port != NULL && port->watch.fd >= 0) {
        accept_clients(port);  // closing would reset the clients in its queue
        watch_close(&port->watch);
        scan_soon();
    }
}

void ipv4_ports_init(void) {
    static const struct bind_handler handler = {.binding = on_binding, .listening = scan_soon};
    struct rlimit files = {MAX_FILES, MAX_FILES};
    getrlimit(RLIMIT_NOFILE, &files);
    struct rlimit raised = {MAX_FILES, files.rlim_max > MAX_FILES ? files.rlim_max : MAX_FILES};
    if (setrlimit(RLIMIT_NOFILE, &raised) == 0) {
        files = raised;
    } else {
        files.rlim_cur = files.rlim_max;
        setrlimit(RLIMIT_NOFILE, &files);
    }
    max_relays = ((int)files.rlim_cur - RESERVED_FILES) / 2;
    scan.fire = on_scan;
    watching = bind_watch_start(&handler);
    if (!watching) {
        initlog("ipv4", "bind_watch_failed", strerror(errno));
    }
}

void ipv4_ports_start(const struct config *with_network) {
    config = with_network;
    if (!watching) {
        scan_soon();
    } else if (config->udp_port_count > 0) {
        max_relays -= (UDP_MAX_FLOWS + (int)config->udp_port_count) / 2;
        udp_ports_start(config, client_alias);
    }
}
