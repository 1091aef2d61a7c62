// Copies bytes in both directions between two TCP sockets, with half-close, resets and backpressure. It buffers nothing itself: bytes
// leave the receive queue of one socket only after the other has accepted them.
#ifndef VT_RELAY_H
#define VT_RELAY_H

#include <stdbool.h>

// Takes ownership of two non-blocking sockets. `server` may still be connecting; `refused` is called if that fails.
void relay_start(int client, int server, void (*refused)(void));
// Closes a socket with a reset.
void relay_reset(int fd);
int relay_count(void);
// Whether every server has closed its side and all that it sent has been passed on.
bool relay_is_drained(void);

#endif
