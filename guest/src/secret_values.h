// Reads the values of a canonical secrets file: a header line, then KEY=VALUE or KEY=base64:DATA on each line.
#ifndef VT_SECRET_VALUES_H
#define VT_SECRET_VALUES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { SECRET_NAME_MAX = 128 };

struct secret {
    char name[SECRET_NAME_MAX + 1];  // [A-Za-z_][A-Za-z0-9_.-]*, so also a safe file name
    const uint8_t *value;
    size_t length;
};

enum secret_result { SECRET_FOUND, SECRET_END, SECRET_INVALID };

// Reads the entry at *cursor and advances it. Base64 is decoded in place, so no further copy of a value has to be wiped.
enum secret_result secret_next(uint8_t **cursor, uint8_t *end, struct secret *secret);

#endif
