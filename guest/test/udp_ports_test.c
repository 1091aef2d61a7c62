#include "udp_ports.h"

#include <arpa/inet.h>
#include <sys/resource.h>
#include <unistd.h>

#include "check.h"
#include "loop.h"

enum { ALIAS = 0x7f000009, WAIT_MS = 5000 };

static struct sockaddr_in6 port = {.sin6_family = AF_INET6, .sin6_addr = IN6ADDR_LOOPBACK_INIT};
static int server;

static uint32_t alias(const struct in6_addr *client) { return IN6_IS_ADDR_LOOPBACK(client) ? ALIAS : 0; }

static int new_client(void) {
    int fd = socket(AF_INET6, SOCK_DGRAM, 0);
    CHECK(connect(fd, (struct sockaddr *)&port, sizeof port) == 0);
    return fd;
}

static char receive(int fd, struct sockaddr_in *from) {
    char byte = 0;
    socklen_t length = sizeof *from;
    uint64_t deadline = uptime_ms() + WAIT_MS;
    while (recvfrom(fd, &byte, 1, MSG_DONTWAIT, (struct sockaddr *)from, from ? &length : NULL) < 0 && uptime_ms() < deadline) {
        loop_step(10);
    }
    return byte;
}

// Returns the port of the client's flow.
static in_port_t exchange(int client) {
    struct sockaddr_in from = {0};
    CHECK(send(client, "q", 1, 0) == 1 && receive(server, &from) == 'q');
    CHECK(ntohl(from.sin_addr.s_addr) == ALIAS);
    CHECK(sendto(server, "a", 1, 0, (struct sockaddr *)&from, sizeof from) == 1 && receive(client, NULL) == 'a');
    return from.sin_port;
}

static void an_active_flow_outlasts_more_clients_than_fit(void) {
    struct rlimit files = {UDP_MAX_FLOWS + 64, UDP_MAX_FLOWS + 64};
    CHECK(setrlimit(RLIMIT_NOFILE, &files) == 0);
    int active = new_client();
    in_port_t flow = exchange(active);
    for (int i = 0; i < 2 * UDP_MAX_FLOWS && check_failures == 0; i++) {
        int other = new_client();
        CHECK(exchange(other) != flow && exchange(active) == flow);
        close(other);
    }
}

static void the_workload_can_take_the_port_and_return_it(void) {
    int own = socket(AF_INET6, SOCK_DGRAM, 0);
    CHECK(bind(own, (struct sockaddr *)&port, sizeof port) < 0);
    udp_ports_release(&(struct bound_socket){.address = port, .udp = true});
    CHECK(bind(own, (struct sockaddr *)&port, sizeof port) == 0);
    close(own);
    for (uint64_t retried = uptime_ms() + 1100; uptime_ms() < retried;) {
        loop_step(100);
    }
    loop_step(0);
    exchange(new_client());
}

int main(void) {
    static struct config config = {.address = IN6ADDR_LOOPBACK_INIT, .ipv4.length = 8, .udp_port_count = 1};
    struct sockaddr_in local = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t length = sizeof local;
    server = socket(AF_INET, SOCK_DGRAM, 0);
    CHECK(bind(server, (struct sockaddr *)&local, length) == 0 && getsockname(server, (struct sockaddr *)&local, &length) == 0);
    port.sin6_port = local.sin_port;
    config.ipv4.address = local.sin_addr;
    config.udp_ports[0] = ntohs(local.sin_port);
    loop_init();
    udp_ports_start(&config, alias);
    an_active_flow_outlasts_more_clients_than_fit();
    the_workload_can_take_the_port_and_return_it();
    return check_failures != 0;
}
