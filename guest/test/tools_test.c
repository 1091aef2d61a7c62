#include "tools.h"

#include <limits.h>
#include <stdbool.h>
#include <stdlib.h>
#include <unistd.h>

#include "check.h"

static bool shell(const char *script) { return system(script) == 0; }

static void a_tree_is_copied_and_can_be_copied_again(void) {
    CHECK(shell("mkdir -p from/a/empty && seq 50000 > from/a/f && chmod 750 from/a/f && touch -d @1000 from/a/f && ln -s /nowhere from/link"));
    CHECK(shell("for i in 1 2; do ./tool --pack from | ./tool --unpack to || exit; done"));
    CHECK(shell("diff -r --no-dereference from to && test \"$(stat -c '%a %Y' to/a/f)\" = '750 1000'"));
}

static void an_existing_file_keeps_its_inode_and_mode(void) {
    CHECK(shell("seq 90000 > old && chmod 600 old && ln old same && ./tool --pack from/a/f | ./tool --unpack ./old"));
    CHECK(shell("cmp same from/a/f && test $(stat -c %a old) = 600"));
}

static void failures_are_reported(void) {
    CHECK(shell("./tool --pack missing 2> error; test $? = 1 && grep -q '^missing: No such file' error"));
    CHECK(shell("./tool --pack from | head -c 1000 | ./tool --unpack cut 2> error; test $? = 1 && grep -q 'ends early' error"));
}

int main(int argc, char **argv) {
    tools_run(argc, argv);
    char self[PATH_MAX];
    char directory[] = "/tmp/vt-tools-test-XXXXXX";
    if (realpath("/proc/self/exe", self) == NULL || mkdtemp(directory) == NULL || chdir(directory) != 0 || symlink(self, "tool") != 0) {
        perror("no directory for the test");
        return 1;
    }
    a_tree_is_copied_and_can_be_copied_again();
    an_existing_file_keeps_its_inode_and_mode();
    failures_are_reported();
    CHECK(shell("rm -r from to old same cut error tool") && rmdir(directory) == 0);
    return check_failures != 0;
}
