// Replaces ${secret:NAME} for the names that the config lists. It happens here so that no document of the host holds a value.
#ifndef VT_SUBSTITUTION_H
#define VT_SUBSTITUTION_H

#include "config.h"
#include "secret_values.h"

// Stores the value if the config lists its name and it has no NUL byte. Health checks need it for as long as init runs.
void substitution_offer(struct config *config, const struct secret *secret);
// The first listed name without a value, or NULL.
const char *substitution_missing(const struct config *config);
// Replaces the references in a text on the heap, and returns whether it had any. Inserted values are not searched again.
bool substitute(const struct config *config, char **text);
// The same for each text of a NULL-terminated array.
void substitute_each(const struct config *config, char **texts);

#endif
