#include "relay.h"

#include <errno.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include "activity.h"
#include "check.h"
#include "listeners.h"
#include "loop.h"

enum { MAX_STEPS = 5000 };

static int refusals;

static void on_refused(void) { refusals++; }

static int bound_on_loopback(struct sockaddr_in *address) {
    socklen_t length = sizeof *address;
    *address = (struct sockaddr_in){.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    int fd = socket(AF_INET, SOCK_STREAM, 0);
    CHECK(bind(fd, (struct sockaddr *)address, length) == 0 && getsockname(fd, (struct sockaddr *)address, &length) == 0);
    return fd;
}

static int connecting_to(const struct sockaddr_in *address) {
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
    CHECK(connect(fd, (const struct sockaddr *)address, sizeof *address) == 0 || errno == EINPROGRESS);
    return fd;
}

// Returns one end of a new connection and stores the other.
static int connection(int *other) {
    struct sockaddr_in address;
    int listener = bound_on_loopback(&address);
    CHECK(listen(listener, 1) == 0);
    *other = connecting_to(&address);
    int fd = accept4(listener, NULL, NULL, SOCK_NONBLOCK);
    close(listener);
    return fd;
}

static void relayed(int *client, int *server) {
    int from_client = connection(client);
    relay_start(from_client, connection(server), on_refused);
}

// Runs the loop until the socket has bytes, its end or an error.
static ssize_t receive(int fd, char *bytes, size_t size) {
    ssize_t got;
    for (int step = 0; (got = recv(fd, bytes, size, 0)) < 0 && errno == EAGAIN && step < MAX_STEPS; step++) {
        loop_step(1);
    }
    return got;
}

static void a_slow_reader_pauses_the_writer_and_loses_nothing(void) {
    static char bytes[65536];
    int client;
    int server;
    relayed(&client, &server);
    size_t sent = 0;
    for (int refused = 0; refused < 50 && sent < 256u << 20; loop_step(0)) {
        ssize_t written = send(server, bytes, sizeof bytes, 0);
        refused = written < 0 ? refused + 1 : 0;
        sent += written < 0 ? 0 : (size_t)written;
    }
    CHECK(sent < 256u << 20);
    shutdown(server, SHUT_WR);
    CHECK(!relay_is_drained());
    ssize_t got;
    while ((got = receive(client, bytes, sizeof bytes)) > 0) {
        sent -= (size_t)got;
    }
    CHECK(got == 0 && sent == 0 && relay_is_drained());
    // The other direction is still open.
    CHECK(send(client, "x", 1, 0) == 1 && receive(server, bytes, sizeof bytes) == 1);
    close(client);
    CHECK(receive(server, bytes, sizeof bytes) == 0 && relay_count() == 0);
    close(server);
}

static void a_reset_is_passed_on_as_a_reset(void) {
    char byte;
    int client;
    int server;
    relayed(&client, &server);
    CHECK(send(client, "x", 1, 0) == 1 && receive(server, &byte, 1) == 1);
    relay_reset(server);
    CHECK(receive(client, &byte, 1) < 0 && errno == ECONNRESET);
    CHECK(relay_count() == 0 && relay_is_drained() && refusals == 0);
    close(client);
}

static void a_refused_connection_resets_the_client(void) {
    char byte;
    int client;
    struct sockaddr_in address;
    int not_listening = bound_on_loopback(&address);
    relay_start(connection(&client), connecting_to(&address), on_refused);
    CHECK(receive(client, &byte, 1) < 0 && errno == ECONNRESET);
    CHECK(relay_count() == 0 && refusals == 1);
    close(client);
    close(not_listening);
}

static void listeners_are_read_from_the_kernels_tables(void) {
    struct sockaddr_in address;
    int fd = bound_on_loopback(&address);
    CHECK(listen(fd, 1) == 0);
    CHECK_TEXT(listeners_scope(ntohs(address.sin_port)), "ipv4_loopback");
    close(fd);
    struct listener found;
    uint32_t ipv4;
    CHECK(listener_parse("   0: 00000000000000000000000001000000:1F90 00000000000000000000000000000000:0000 0A 0", &found));
    CHECK(found.port == 8080 && IN6_IS_ADDR_LOOPBACK(&found.address) && !listener_ipv4(&found, &ipv4));
    CHECK(listener_parse("  12: 0000000000000000FFFF0000020011AC:0050 00000000000000000000000000000000:0000 0A 0", &found));
    CHECK(listener_ipv4(&found, &ipv4) && ipv4 == 0xac110002);
    CHECK(!listener_parse("   1: 0100007F:1F90 0100007F:C350 01 0", &found));
    uint16_t local_port;
    CHECK(activity_parse_connection("   1: 000000FD01:1F90 000000FD02:C350 01 0", &local_port) && local_port == 8080);
    CHECK(!activity_parse_connection("   1: 000000FD01:1F90 000000FD02:C350 06 0", &local_port));
    CHECK(!activity_parse_connection("   1: 000000FD01:1F90 000000FD01:C350 01 0", &local_port));
}

int main(void) {
    loop_init();
    a_slow_reader_pauses_the_writer_and_loses_nothing();
    a_reset_is_passed_on_as_a_reset();
    a_refused_connection_resets_the_client();
    listeners_are_read_from_the_kernels_tables();
    return check_failures != 0;
}
