// Gives a container's users the files of its image.
#ifndef VT_IMAGE_OWNERS_H
#define VT_IMAGE_OWNERS_H

// Replaces the mount "image" in the working directory with a read-only one whose owners start at `first_uid`. Exits on failure.
void shift_image_owners(long first_uid);

#endif
