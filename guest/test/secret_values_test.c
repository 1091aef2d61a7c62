#include "secret_values.h"

#include <stdlib.h>

#include "check.h"

// The first entry of a file. The copy has no terminator, so the sanitizer sees any read beyond its end.
static enum secret_result first(const char *file, const char *name, const char *value, size_t length) {
    size_t size = strlen(file);
    uint8_t *copy = malloc(size);
    memcpy(copy, file, size);
    uint8_t *cursor = copy;
    struct secret secret;
    enum secret_result result = secret_next(&cursor, copy + size, &secret);
    if (result == SECRET_FOUND) {
        CHECK_TEXT(secret.name, name);
        CHECK(secret.length == length && memcmp(secret.value, value, length) == 0);
    }
    free(copy);
    return result;
}

static void values_are_read_byte_for_byte(void) {
    CHECK(first("# VT_SECRETS_V1\na.b-c_D= x=\"$y\" # z\nB=1\n", "a.b-c_D", " x=\"$y\" # z", 11) == SECRET_FOUND);
    CHECK(first("A=", "A", "", 0) == SECRET_FOUND);
    CHECK(first("A=base64", "A", "base64", 6) == SECRET_FOUND);
    CHECK(first("A=base64:\n", "A", "", 0) == SECRET_FOUND);
    CHECK(first("A=base64:Cg==\n", "A", "\n", 1) == SECRET_FOUND);
    CHECK(first("A=base64:AP8=", "A", "\0\xff", 2) == SECRET_FOUND);
    CHECK(first("A=base64:+/+/YWJj", "A", "\xfb\xff\xbf" "abc", 6) == SECRET_FOUND);
    CHECK(first("# VT_SECRETS_V1\n", "", "", 0) == SECRET_END);
}

static void names_that_are_paths_and_broken_values_are_refused(void) {
    static const char *const lines[] = {"../a=1", "a/b=1", ".=1", "1a=1", "=1", "a", "a=base64:YQ", "a=base64:Y=Q=", "a=base64:===="};
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
        CHECK(first(lines[i], "", "", 0) == SECRET_INVALID);
    }
    char too_long[SECRET_NAME_MAX + 3] = "";
    memset(too_long, 'a', SECRET_NAME_MAX + 1);
    too_long[SECRET_NAME_MAX + 1] = '=';
    CHECK(first(too_long, "", "", 0) == SECRET_INVALID);
}

int main(void) {
    values_are_read_byte_for_byte();
    names_that_are_paths_and_broken_values_are_refused();
    return check_failures != 0;
}
