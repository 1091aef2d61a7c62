// Who this guest is. One that was restored takes another name, or rehearses, only after entropy that is used for nothing else (RT36).
#ifndef VT_IDENTITY_H
#define VT_IDENTITY_H

#include <stdbool.h>

#include "boot.h"
#include "json.h"
#include "net.h"

enum { NAME_BYTES = 64 };

struct identity {
    bool nameless;  // a template, or what was restored from one and has no identity yet
    char instance[NAME_BYTES];
    char boot_id[NAME_BYTES];
    char mac[MAC_TEXT];  // empty: the device's own
};

void identity_init(const struct options *options);
const struct identity *identity(void);
// The messages "reseed" and "rehearse", which are answered here.
void identity_reseed(const struct json *message);
void identity_rehearse(const struct json *message);
// The message "identity". True: the guest is another now, and the answer is the caller's to give. False: it is answered, and nothing changed.
bool identity_take(const struct json *message);

#endif
