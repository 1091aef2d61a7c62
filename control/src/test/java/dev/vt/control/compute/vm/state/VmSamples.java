package dev.vt.control.compute.vm.state;

import dev.vt.control.apps.release.ReleaseImage.PlatformDigest;
import dev.vt.scheduler.view.Resources;
import java.util.List;
import java.util.Map;

/** Sample VMs for tests. */
public final class VmSamples {
    static final long GIB = 1L << 30;
    static final VmLocation PLACE = new VmLocation("node_1", "qemu", "fd00:7674:1:100::5", 64L << 20);

    public static final String SSH_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIB me@example.com";

    private static final String DIGEST = "sha256:" + "a".repeat(64);

    private VmSamples() {}

    /** Its image holds a disk to boot. */
    static VmDefinition withDisk(String... sshKeys) {
        return new VmDefinition(
                "own",
                new VmImage("registry.test/acme/debian:13", DIGEST, List.of(), "uefi", List.of(sshKeys)),
                List.of(),
                "qemu",
                new Resources(1000, GIB, 20 * GIB),
                Map.of(),
                false,
                null,
                false);
    }

    static VmDefinition definition(boolean isProtected) {
        return new VmDefinition(
                "db",
                new VmImage(
                        "registry.test/acme/db:17",
                        DIGEST,
                        List.of(
                                new PlatformDigest("linux", "amd64", "sha256:" + "b".repeat(64)),
                                new PlatformDigest("linux", "arm64", "sha256:" + "c".repeat(64))),
                        null,
                        List.of()),
                List.of("postgres", "-F"),
                null,
                new Resources(2000, GIB, 20 * GIB),
                Map.of("team", "shop"),
                isProtected,
                null,
                false);
    }
}
