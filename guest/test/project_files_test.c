#include "project_files.h"

#include <stdlib.h>
#include <unistd.h>

#include "check.h"

static bool shell(const char *script) { return system(script) == 0; }

static int install(void) {
    int kept;
    return project_files_install("staging", "root", &kept) ? kept : -1;
}

static void only_files_that_the_workload_left_alone_follow_the_project(void) {
    CHECK(shell("mkdir -p root staging/www/old && cd staging/www && touch " PROJECT_FILES_MARKER
                " && echo 1 | tee page edited moved old/gone >/dev/null && ln -s page link"));
    CHECK(install() == 0);
    CHECK(shell("diff -r --no-dereference -x " PROJECT_FILES_MARKER " staging root"));
    CHECK(shell("cd root/www && echo app | tee edited old/upload >/dev/null && mv moved old/"));
    CHECK(shell("cd staging/www && rm -r old moved && echo 2 | tee page edited new >/dev/null && ln -sf new link"));
    CHECK(install() == 1);
    CHECK(shell("cd root/www && test \"$(cat page new edited old/upload old/moved | xargs) $(readlink link)\" = '2 2 app app 1 new' &&"
                " test ! -e old/gone"));
    CHECK(shell("rm -r staging root"));
}

static void links_of_the_workload_are_not_followed(void) {
    CHECK(shell("mkdir -p root outside staging/a && echo 1 | tee staging/a/f staging/b >/dev/null &&"
                " ln -s ../outside root/a && ln -s ../outside/b root/b"));
    CHECK(install() == 2);
    CHECK(shell("rmdir outside && rm -r staging root"));
}

int main(void) {
    char directory[] = "/tmp/vt-project-files-test-XXXXXX";
    if (mkdtemp(directory) == NULL || chdir(directory) != 0) {
        perror("no directory for the test");
        return 1;
    }
    CHECK(install() == 0);
    only_files_that_the_workload_left_alone_follow_the_project();
    links_of_the_workload_are_not_followed();
    CHECK(rmdir(directory) == 0);
    return check_failures != 0;
}
