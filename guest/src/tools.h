// Programs that every instance has, whatever its image holds. They run as /proc/self/exe, with the workload's user. See dev.vt.kernel.GuestTools.
//
//   --idle          waits for a signal
//   --pack PATH     writes a file or directory to standard output
//   --unpack PATH   creates it from standard input, inside PATH if that is a directory
//
// An entry is a header, a name without a slash, and the content of a file or the target of a link. The entries of a directory follow it, up to
// an entry of type 0. dev.vt.cli.copy.FileStream is the other side.
#ifndef VT_TOOLS_H
#define VT_TOOLS_H

// Exits if the arguments name a tool, and returns otherwise.
void tools_run(int argc, char **argv);

#endif
