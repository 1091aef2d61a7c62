// The server of shared volumes (ADR 244). A client has access while its session lasts, which is a TCP connection:
//
//   host:   "share" message with the client's address, boot id and volumes
//   client: its boot id, padded to SHARE_TOKEN_BYTES
//   server: SHARE_TURN, to one client at a time, so that two never fill the same empty directory
//   client: SHARE_MOUNTED
//   server: SHARE_STOP when it has to stop; the client stops its workload and disconnects
#ifndef VT_SHARE_SERVER_H
#define VT_SHARE_SERVER_H

#include "config.h"

enum { SHARE_PORT = 2050, SHARE_TOKEN_BYTES = 64 };
enum { SHARE_TURN = 'T', SHARE_MOUNTED = 'M', SHARE_STOP = 'S' };

// Returns a TCP socket that notices a restarted peer but outlasts a paused one, or -1.
int share_socket(int flags);

// Returns the id of an idle process that stands in for the workload, or -1 with errno. Containers need no NFS.
pid_t share_server_start(const struct config *config, bool with_nfs);
void share_server_grant(const struct json *message);
void share_server_revoke(const struct in6_addr *address);
// Asks the clients to stop, and ends the idle process when the last one has disconnected.
void share_server_drain(void);

#endif
