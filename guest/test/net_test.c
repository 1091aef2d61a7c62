#include "net.h"

#include <stdlib.h>
#include <unistd.h>

#include "check.h"

static void count(const char *counter, const char *text) {
    FILE *file = fopen(counter, "w");
    CHECK(file != NULL && fputs(text, file) >= 0 && fclose(file) == 0);
}

// RT36
static void a_link_is_silent_only_if_both_counters_say_so(void) {
    CHECK(net_was_silent("no-such-device"));
    count("tx_packets", "0\n");
    CHECK(!net_was_silent("."));
    count("rx_packets", "10\n");
    CHECK(!net_was_silent("."));
    count("rx_packets", "0\n");
    CHECK(net_was_silent("."));
    count("tx_packets", "1\n");
    CHECK(!net_was_silent("."));
}

static void the_ipv4_address_avoids_a_joined_network(void) {
    struct config config = {.joined_count = 1, .joined = {{.ipv4.s_addr = htonl(0xac120005), .ipv4_length = 16}}};
    CHECK(net_ipv4_address(&config) == 0xac110002);
    config.joined[0].ipv4_length = 12;
    CHECK(net_ipv4_address(&config) == 0xc6120002);
    config.joined[0] = (struct config_joined){.ipv4.s_addr = htonl(0xac110905), .ipv4_length = 24};
    CHECK(net_ipv4_address(&config) == 0xc6120002);
}

int main(void) {
    the_ipv4_address_avoids_a_joined_network();
    char directory[] = "/tmp/vt-net-test-XXXXXX";
    if (mkdtemp(directory) == NULL || chdir(directory) != 0) {
        perror("no directory for the test");
        return 1;
    }
    a_link_is_silent_only_if_both_counters_say_so();
    CHECK(unlink("tx_packets") == 0 && unlink("rx_packets") == 0 && rmdir(directory) == 0);
    return check_failures != 0;
}
