// A start that leaves nothing behind, for a guest that waits under emulation: code that has run once is translated already (ADR 165).
#ifndef VT_REHEARSAL_H
#define VT_REHEARSAL_H

#include <stdbool.h>

// Root, network and a process, in a child with namespaces of its own; waits for it. Only before a config, and after a reseed: the kernel draws
// keys at their first use. False: init's log says which step failed.
bool rehearse(void);

#endif
