// vt-container convert SOURCE TARGET: copies the files of an untrusted ext4 into a new, empty one. The kernel never parses SOURCE.
//
//   SOURCE ─pread─► reader ─pipe (tree.h)─► writer ─system calls─► TARGET, mounted for the writer only
//
// The reader is an unprivileged process with two descriptors, and can make no system call that opens another. The writer has TARGET as its
// root directory, and only the capabilities to create files for other users.
#ifndef VT_CONVERT_H
#define VT_CONVERT_H

// Returns 0 once all files are on TARGET's disk, or an exit status of host.h. SOURCE is never changed.
int convert(const char *source, const char *target);

// Writes the files of the ext4 file system in `source` to standard output, as the stream of tree.h for an archive. Returns an exit status.
int read_tree(const char *source);

// Creates the files of the stream on standard input in `target`, an empty ext4 that this host has created. Returns an exit status.
int write_tree(const char *target);

#endif
