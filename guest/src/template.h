// What a guest does before it is saved, so that none of its clones has to (ADR 81, ADR 166). Nothing of it may draw what has to be a
// clone's own (RT36).
#ifndef VT_TEMPLATE_H
#define VT_TEMPLATE_H

#include <stdbool.h>
#include <stddef.h>

// `same_devices`: as for modules_load_unprobed. `scratch`: vdb is saved with the guest. False: `why` says what failed.
bool template_prepare(bool same_devices, bool scratch, char *why, size_t why_size);

#endif
