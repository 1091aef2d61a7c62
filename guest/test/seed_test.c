#include "seed.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#include "check.h"

static bool shell(const char *script) { return system(script) == 0; }

static bool seed(void) {
    int image = open("image", O_PATH | O_DIRECTORY);
    int volume = open("volume", O_RDONLY | O_DIRECTORY);
    bool done = seed_volume(image, volume);
    int error = errno;
    close(image);
    close(volume);
    errno = error;
    return done;
}

static void a_tree_is_copied_and_an_interrupted_copy_is_discarded(void) {
    CHECK(shell("mkdir -p image/a/b volume/" SEED_STAGING "/a && echo old > volume/" SEED_STAGING "/a/stale && echo new > image/a/b/f &&"
                " chmod 640 image/a/b/f && touch -d @1000 image/a/b/f && ln -s /nowhere image/link"));
    CHECK(seed());
    CHECK(shell("diff -r --no-dereference image volume && test \"$(stat -c '%a %Y' volume/a/b/f)\" = '640 1000'"));
    CHECK(shell("rm -r image volume"));
}

static void a_tree_that_is_too_large_is_not_copied_at_all(void) {
    CHECK(shell("mkdir image volume && touch image/small && truncate -s 65M image/large"));
    CHECK(!seed() && errno == EFBIG);
    CHECK(shell("rmdir volume && rm -r image"));
}

int main(void) {
    char directory[] = "/tmp/vt-seed-test-XXXXXX";
    if (mkdtemp(directory) == NULL || chdir(directory) != 0) {
        perror("no directory for the test");
        return 1;
    }
    a_tree_is_copied_and_an_interrupted_copy_is_discarded();
    a_tree_that_is_too_large_is_not_copied_at_all();
    CHECK(rmdir(directory) == 0);
    return check_failures != 0;
}
