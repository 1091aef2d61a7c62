package dev.vt.runtime;

/**
 * A snapshot of an unconfigured guest, from which VMs of one shape are restored. It contains no tenant data.
 *
 * @param id identifies the shape: kernel bundle, driver version, accelerator, vCPUs, memory and devices
 */
public record BaseSnapshot(String id, String guestId, String guestBootId) implements SavedGuest {}
