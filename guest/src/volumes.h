// The volumes of a machine.
#ifndef VT_VOLUMES_H
#define VT_VOLUMES_H

#include <stddef.h>

#include "config.h"

// vdc, vdd … at their paths. NULL, or the detail of volume_attach_failed.
const char *volumes_mount(const struct config *config, char *why, size_t why_size);
// All of them, the last first.
void volumes_unmount(void);

#endif
