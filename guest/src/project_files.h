// Installs the project files of a release into its volumes, without replacing or deleting what the workload wrote.
#ifndef VT_PROJECT_FILES_H
#define VT_PROJECT_FILES_H

#include <stdbool.h>

// Mirrors the root file system. A directory with the marker is the top of one `copy` of the manifest.
#define PROJECT_FILES_STAGING "/.vt-copy"
#define PROJECT_FILES_MARKER ".vt-top"

// Does nothing if `staging` does not exist. Counts in `kept` the files that the workload has changed. Sets errno if it fails.
bool project_files_install(const char *staging, const char *root, int *kept);

#endif
