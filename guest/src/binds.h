// The bind mounts of a guest, and its session with the server of shared volumes (share_server.h).
#ifndef VT_BINDS_H
#define VT_BINDS_H

#include "config.h"

enum binds_event { BINDS_MOUNTED, BINDS_FAILED, BINDS_SERVER_STOPPING, BINDS_SERVER_LOST };

// Mounts everything and fills what is new, in a child process, because both can block. In a container the host has made the mounts.
void binds_start(const struct config *config, void (*listener)(enum binds_event));
bool binds_child_ended(pid_t pid, int status);
// The host reports that the guest at this address no longer runs.
void binds_peer_ended(const struct in6_addr *address);
// Flushes all file systems that can still be written, and removes the bind mounts.
void binds_flush_and_unmount(void);

#endif
