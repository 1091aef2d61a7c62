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

int main(void) {
    char directory[] = "/tmp/vt-net-test-XXXXXX";
    if (mkdtemp(directory) == NULL || chdir(directory) != 0) {
        perror("no directory for the test");
        return 1;
    }
    a_link_is_silent_only_if_both_counters_say_so();
    CHECK(unlink("tx_packets") == 0 && unlink("rx_packets") == 0 && rmdir(directory) == 0);
    return check_failures != 0;
}
