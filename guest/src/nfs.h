// Configures the kernel's NFS 4.2 server and client, without their user-space daemons. Functions return false and set errno on failure.
#ifndef VT_NFS_H
#define VT_NFS_H

#include "config.h"

// Mounts the directory that holds the exports. Call it before the volumes are mounted there.
bool nfs_prepare_server(void);
// Starts to listen. No client has access yet.
bool nfs_start_server(const struct config *config);
// Releases the exported file systems, if the server runs.
void nfs_stop_server(void);

enum nfs_access { NFS_DENIED, NFS_READ, NFS_WRITE };

// Gives an address access to each of the config's volumes. No two clients may have the same slot at a time.
bool nfs_allow(const struct config *config, size_t slot, const struct in6_addr *client, const enum nfs_access access[]);
bool nfs_deny(const struct in6_addr *client);

// Mounts the config's shared volumes. Blocks while the server does not answer.
bool nfs_mount(const struct config *config);

#endif
