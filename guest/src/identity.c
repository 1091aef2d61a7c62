#include "identity.h"

#include <fcntl.h>
#include <linux/random.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "ack.h"
#include "rehearsal.h"

enum { ENTROPY_MAX = 256 };

static struct identity self;
static bool own_kernel;
static bool reseeded;

void identity_init(const struct options *options) {
    own_kernel = options->machine;
    self.nameless = options->template;
    snprintf(self.instance, sizeof self.instance, "%s", options->instance);
    snprintf(self.boot_id, sizeof self.boot_id, "%s", options->boot);
}

const struct identity *identity(void) { return &self; }

static bool reseed(const char *hex) {
    union {
        struct rand_pool_info info;
        unsigned char room[sizeof(struct rand_pool_info) + ENTROPY_MAX];
    } pool = {.info = {0}};
    unsigned char *bytes = (unsigned char *)pool.info.buf;
    size_t length = hex ? strlen(hex) / 2 : 0;
    if (length < 32 || length > ENTROPY_MAX || strspn(hex, "0123456789abcdef") != 2 * length) {
        return false;
    }
    for (size_t i = 0; i < length; i++) {
        char digits[3] = {hex[2 * i], hex[2 * i + 1], '\0'};
        bytes[i] = (unsigned char)strtoul(digits, NULL, 16);
    }
    pool.info.entropy_count = (int)length * 8;
    pool.info.buf_size = (int)length;
    if (!own_kernel) {
        return true;
    }
    int fd = open("/dev/urandom", O_WRONLY | O_CLOEXEC);
    bool done = fd >= 0 && ioctl(fd, RNDADDENTROPY, &pool) == 0 && ioctl(fd, RNDRESEEDCRNG) == 0;
    if (fd >= 0) {
        close(fd);
    }
    return done;
}

void identity_reseed(const struct json *message) {
    bool done = reseed(json_text(message, "entropy"));
    reseeded = reseeded || done;
    acknowledge(message, done, done ? "" : "reseed_failed", "");
}

void identity_rehearse(const struct json *message) {
    if (!self.nameless || !reseeded) {
        acknowledge(message, false, self.nameless ? "not_reseeded" : "identity_fixed", "");
        return;
    }
    reseeded = false;  // an identity needs entropy of its own
    bool done = !own_kernel || rehearse();
    acknowledge(message, done, done ? "" : "rehearsal_failed", "");
}

static bool read_name(const struct json *message, const char *key, char out[NAME_BYTES]) {
    const char *text = json_text(message, key);
    size_t length = text ? strlen(text) : 0;
    if (length == 0 || length >= NAME_BYTES) {
        return false;
    }
    memcpy(out, text, length + 1);
    return true;
}

bool identity_take(const struct json *message) {
    char instance[NAME_BYTES];
    char boot_id[NAME_BYTES];
    const char *mac = json_text(message, "mac");
    if (!read_name(message, "instance_id", instance) || !read_name(message, "boot_id", boot_id) ||
        (mac != NULL && !net_is_mac(mac))) {
        acknowledge(message, false, "message_invalid", "");
        return false;
    }
    const struct json *restored = json_member(message, "restored");
    bool same = strcmp(instance, self.instance) == 0 && strcmp(boot_id, self.boot_id) == 0;
    if (!self.nameless && (same || restored == NULL || restored->type != JSON_TRUE)) {
        acknowledge(message, same, same ? "" : "identity_fixed", "");
        return false;
    }
    if (!reseeded) {
        acknowledge(message, false, "not_reseeded", "");
        return false;
    }
    self.nameless = false;
    reseeded = false;  // another identity needs entropy of its own
    memcpy(self.instance, instance, sizeof self.instance);
    memcpy(self.boot_id, boot_id, sizeof self.boot_id);
    snprintf(self.mac, sizeof self.mac, "%s", mac ? mac : "");
    return true;
}
