#include "secret_values.h"

#include <string.h>

#define LETTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
#define DIGITS "0123456789"

static const char BASE64_PREFIX[] = "base64:";
static const char BASE64[] = LETTERS DIGITS "+/";

static bool decode(uint8_t *text, size_t *length) {
    size_t digits = *length;
    if (digits % 4 != 0) {
        return false;
    }
    for (int padding = 0; padding < 2 && digits > 0 && text[digits - 1] == '='; padding++) {
        digits--;
    }
    uint32_t bits = 0;
    int count = 0;
    *length = 0;
    for (size_t i = 0; i < digits; i++) {
        const char *digit = memchr(BASE64, text[i], sizeof BASE64 - 1);
        if (digit == NULL) {
            return false;
        }
        bits = (bits & 0xff) << 6 | (uint32_t)(digit - BASE64);
        count += 6;
        if (count >= 8) {
            count -= 8;
            text[(*length)++] = (uint8_t)(bits >> count);
        }
    }
    return true;
}

static bool read_entry(uint8_t *line, size_t length, struct secret *secret) {
    uint8_t *equals = memchr(line, '=', length);
    size_t name_length = equals != NULL ? (size_t)(equals - line) : 0;
    if (name_length == 0 || name_length > SECRET_NAME_MAX) {
        return false;
    }
    memcpy(secret->name, line, name_length);
    secret->name[name_length] = '\0';
    if (strspn(secret->name, LETTERS "_") == 0 || strspn(secret->name, LETTERS DIGITS "_.-") != name_length) {
        return false;
    }
    secret->value = equals + 1;
    secret->length = length - name_length - 1;
    const size_t prefix = sizeof BASE64_PREFIX - 1;
    if (secret->length < prefix || memcmp(secret->value, BASE64_PREFIX, prefix) != 0) {
        return true;
    }
    secret->value += prefix;
    secret->length -= prefix;
    return decode(equals + 1 + prefix, &secret->length);
}

enum secret_result secret_next(uint8_t **cursor, uint8_t *end, struct secret *secret) {
    while (*cursor < end) {
        uint8_t *line = *cursor;
        uint8_t *line_end = memchr(line, '\n', (size_t)(end - line));
        size_t length = (size_t)((line_end != NULL ? line_end : end) - line);
        *cursor = line_end != NULL ? line_end + 1 : end;
        if (length > 0 && line[0] != '#') {
            return read_entry(line, length, secret) ? SECRET_FOUND : SECRET_INVALID;
        }
    }
    return SECRET_END;
}
