// Init's own memory.
#ifndef VT_HEAP_H
#define VT_HEAP_H

// The C library gives memory back as soon as nothing of a size is in use, and takes it anew for the next message. After this it has some of
// each size at hand, for good.
void heap_keep(void);

#endif
