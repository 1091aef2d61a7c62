// The volumes of a machine.
#ifndef VT_VOLUMES_H
#define VT_VOLUMES_H

#include <stddef.h>

#include "config.h"

// vdc, vdd … at their paths. NULL, or the detail of volume_attach_failed.
const char *volumes_mount(const struct config *config, char *why, size_t why_size);
// In a container, where the host has mounted the volumes and shows the image at /run/vt/image: fills those that are new.
void volumes_initialize_mounted(const struct config *config);
// Both leave a large or failed copy to a child process, which calls volumes_initialize_deferred.
bool volumes_have_deferred(void);
void volumes_initialize_deferred(const struct config *config);
// Fills a new file or an empty directory from the image. For a short-lived process: it leaves descriptors open. False with errno.
bool volumes_initialize_bind(const struct config *config, const struct bind *bind, const char *image_root);
void volumes_unmount_path(const char *path);
// All of them, the last first.
void volumes_unmount(void);

#endif
