#include "substitution.h"

#include <stdlib.h>
#include <string.h>

#include "buf.h"

static const char OPENING[] = "${secret:";

static const char *value_of(const struct config *config, const char *name, size_t length) {
    for (char **pair = config->substitute_values; pair != NULL && *pair != NULL; pair++) {
        if (strcspn(*pair, "=") == length && memcmp(*pair, name, length) == 0) {
            return *pair + length + 1;
        }
    }
    return NULL;
}

void substitution_offer(struct config *config, const struct secret *secret) {
    for (char **name = config->substitute_names; name != NULL && *name != NULL; name++) {
        if (strcmp(*name, secret->name) == 0 && memchr(secret->value, '\0', secret->length) == NULL) {
            environment_set(&config->substitute_values, secret->name, secret->value, secret->length);
        }
    }
}

const char *substitution_missing(const struct config *config) {
    for (char **name = config->substitute_names; name != NULL && *name != NULL; name++) {
        if (value_of(config, *name, strlen(*name)) == NULL) {
            return *name;
        }
    }
    return NULL;
}

bool substitute(const struct config *config, char **text) {
    struct buf out = {0};
    const char *rest = *text;
    for (const char *at = *text; (at = strstr(at, OPENING)) != NULL; at++) {
        const char *name = at + strlen(OPENING);
        size_t length = strcspn(name, "$}");
        const char *value = name[length] == '}' ? value_of(config, name, length) : NULL;
        if (value != NULL) {
            buf_append(&out, rest, (size_t)(at - rest));
            buf_text(&out, value);
            rest = name + length + 1;
        }
    }
    if (rest == *text) {
        return false;
    }
    buf_append(&out, rest, strlen(rest) + 1);
    free(*text);
    *text = (char *)out.bytes;
    return true;
}

void substitute_each(const struct config *config, char **texts) {
    for (; *texts != NULL; texts++) {
        substitute(config, texts);
    }
}
