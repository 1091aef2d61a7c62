#include "grow.h"

#include <errno.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "ack.h"
#include "disk.h"
#include "log.h"

enum { CAPACITY_TRIES = 500, CAPACITY_PAUSE_US = 20000 };

static pid_t child;
static int64_t request;

// Returns 0 or an errno.
static int grow(size_t index, const char *path, uint64_t bytes) {
    char device[16];
    struct stat disk;
    struct stat root;
    snprintf(device, sizeof device, "/dev/vd%c", (char)('c' + index));
    // A workload that is root may have mounted something else there.
    if (stat(device, &disk) < 0 || stat(path, &root) < 0 || disk.st_rdev != root.st_dev) {
        return ENODEV;
    }
    // The driver learns of the new capacity by an interrupt, which may arrive after the message.
    for (int tries = 0; disk_size(device) < bytes; tries++) {
        if (tries == CAPACITY_TRIES) {
            return ETIMEDOUT;
        }
        usleep(CAPACITY_PAUSE_US);
    }
    return disk_resize(path, bytes);
}

// Returns NULL, or the detail of the refusal.
static const char *start(const struct config *config, const unsigned char uuid[16], uint64_t bytes) {
    for (size_t i = 0; i < config->volume_count; i++) {
        if (memcmp(config->volumes[i].uuid, uuid, sizeof config->volumes[i].uuid) != 0) {
            continue;
        }
        pid_t pid = fork();
        if (pid < 0) {
            return "no_process";
        }
        if (pid == 0) {
            _exit(grow(i, config->volumes[i].path, bytes));
        }
        child = pid;
        return NULL;
    }
    return "not_mounted";
}

void grow_on_message(const struct json *message, const struct config *config, bool running) {
    unsigned char uuid[16];
    int64_t id;
    int64_t bytes;
    if (!uuid_read(json_text(message, "volume"), uuid) || !json_integer(json_member(message, "id"), 0, INT64_MAX, &id) ||
        !json_integer(json_member(message, "size_bytes"), 1, INT64_MAX, &bytes)) {
        acknowledge(message, false, "message_invalid", "");
        return;
    }
    const char *refused = !running || child != 0 ? "busy" : start(config, uuid, (uint64_t)bytes);
    if (refused == NULL) {
        request = id;
    } else {
        acknowledge(message, false, refused, "");
    }
}

bool grow_child_ended(pid_t pid, int status) {
    if (pid != child) {
        return false;
    }
    child = 0;
    int error = WIFEXITED(status) ? WEXITSTATUS(status) : EINTR;
    if (error != 0) {
        log_system("a volume's file system was not grown: %s", strerror(error));
    }
    acknowledge_id(request, error == 0, error == 0 ? "" : "not_grown", "");
    return true;
}
