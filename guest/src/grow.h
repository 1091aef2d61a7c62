// Grows the file system of a mounted volume after the host has extended its device.
#ifndef VT_GROW_H
#define VT_GROW_H

#include <stdbool.h>
#include <sys/types.h>

#include "config.h"
#include "json.h"

// Handles "fs_grow". A child process does the work, so init stays responsive; the reply is sent when that process exits.
void grow_on_message(const struct json *message, const struct config *config, bool running);
// Returns whether the process was that child.
bool grow_child_ended(pid_t pid, int status);

#endif
