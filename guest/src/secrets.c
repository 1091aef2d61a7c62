#include "secrets.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "channel.h"
#include "files.h"
#include "initlog.h"
#include "log.h"
#include "secret_values.h"
#include "substitution.h"

enum { SECRETS_MAX_BYTES = 512 << 10 };

static const char BUNDLE_FILE[] = "platform.env";

static struct config *wanted_by;
static const char *file_directory;
static void (*on_done)(const char *detail);
static struct stream *stream;
static struct buf content;

static void forget(void) {
    if (content.bytes != NULL) {
        explicit_bzero(content.bytes, content.capacity);
    }
    buf_free(&content);
}

static void finish(const char *detail) {
    forget();
    stream = NULL;
    wanted_by = NULL;
    on_done(detail);
}

static void on_accepted(struct stream *s, const struct json *params) {
    (void)s;
    (void)params;
    // Grown once: a buffer that moves would leave copies behind.
    buf_reserve(&content, SECRETS_MAX_BYTES);
}

static void on_data(struct stream *s, const uint8_t *bytes, size_t length) {
    if (buf_length(&content) + length > SECRETS_MAX_BYTES) {
        stream_reset(s, "too_large");
        finish("format_invalid");
        return;
    }
    buf_append(&content, bytes, length);
    stream_consumed(s, length);
}

static bool write_file(const char *name, const void *bytes, size_t length, mode_t mode) {
    char path[512];
    snprintf(path, sizeof path, "%s/%s", file_directory, name);
    bool written = (mkdir(file_directory, 0755) == 0 || errno == EEXIST) &&
                   file_replace(path, bytes, length, wanted_by->uid, wanted_by->gid, mode);
    if (!written) {
        initlog("secrets", "write_failed", strerror(errno));
    }
    return written;
}

static bool deliver_as_file(const struct secret *secret) {
    if (strcmp(secret->name, BUNDLE_FILE) == 0) {
        log_system("secret %s has no file of its own: the name is reserved", secret->name);
        return true;
    }
    // An entrypoint that starts as root may drop to any user before it reads the file.
    return write_file(secret->name, secret->value, secret->length, wanted_by->uid == 0 ? 0444 : 0400);
}

static void deliver_as_variable(char ***variables, const struct secret *secret) {
    if (memchr(secret->value, '\0', secret->length) != NULL) {
        log_system("secret %s is not in the environment: it contains a NUL byte; use secrets.files = true", secret->name);
    } else {
        environment_set(variables, secret->name, secret->value, secret->length);
    }
}

// NULL, or the detail of the failure. Keys are sorted, so the temporary file NAME.new never replaces a secret of that name.
static const char *deliver_values(char ***variables) {
    uint8_t *cursor = buf_head(&content);
    uint8_t *end = cursor + buf_length(&content);
    struct secret secret;
    enum secret_result result;
    while ((result = secret_next(&cursor, end, &secret)) == SECRET_FOUND) {
        if (wanted_by->secrets_files && !deliver_as_file(&secret)) {
            return "write_failed";
        }
        if (wanted_by->secrets_env) {
            deliver_as_variable(variables, &secret);
        }
        substitution_offer(wanted_by, &secret);
    }
    return result == SECRET_END ? NULL : "format_invalid";
}

// The secrets join the environment after its references were replaced, because a value may look like a reference.
static const char *deliver(void) {
    char **variables = vt_alloc(sizeof *variables);
    const char *failure = deliver_values(&variables);
    substitute_each(wanted_by, wanted_by->envp);
    for (char **pair = variables; *pair != NULL; pair++) {
        char *value = *pair;
        const char *name = strsep(&value, "=");
        environment_set(&wanted_by->envp, name, value, strlen(value));
        explicit_bzero(value, strlen(value));
    }
    strings_free(variables);
    return failure;
}

static void on_ended(struct stream *s) {
    stream_finish(s);
    if (!write_file(BUNDLE_FILE, buf_head(&content), buf_length(&content), 0400)) {
        finish("write_failed");
    } else {
        finish(wanted_by->secrets_env || wanted_by->secrets_files || wanted_by->substitute_names != NULL ? deliver() : NULL);
    }
}

static void on_closed(struct stream *s, const char *code) {
    (void)s;
    stream = NULL;
    forget();
    if (strcmp(code, "channel_lost") != 0) {
        finish(code);
    }
}

static const struct stream_handler handler = {
    .accepted = on_accepted, .data = on_data, .ended = on_ended, .closed = on_closed};

void secrets_channel_opened(void) {
    if (wanted_by != NULL && stream == NULL) {
        stream = stream_open(&handler, NULL, "{\"kind\":\"secrets\"}");
    }
}

void secrets_fetch(const char *directory, struct config *config, void (*done)(const char *detail)) {
    file_directory = directory;
    wanted_by = config;
    on_done = done;
    secrets_channel_opened();
}
