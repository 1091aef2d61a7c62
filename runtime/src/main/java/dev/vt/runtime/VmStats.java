package dev.vt.runtime;

/** The resource usage of a VM: total CPU time in microseconds and resident memory in bytes. */
public record VmStats(long cpuMicros, long residentBytes) {}
