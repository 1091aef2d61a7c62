// The answer to a message of the host.
#ifndef VT_ACK_H
#define VT_ACK_H

#include <stdbool.h>
#include <stdint.h>

#include "json.h"

// The detail is a word for programs, the text is for people. A message without an id gets no answer.
void acknowledge(const struct json *message, bool ok, const char *detail, const char *text);
// Of a message that is gone by now.
void acknowledge_id(int64_t id, bool ok, const char *detail, const char *text);

#endif
