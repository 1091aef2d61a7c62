package dev.vt.control.compute.vm;

import dev.vt.control.apps.release.ReleaseImage.PlatformDigest;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The OCI image that a VM's root file system is made of, or that holds the disk it boots, as it was when the VM was made.
 *
 * @param ref as it was written
 * @param digest what the reference named then
 * @param platforms per platform the manifest that a node pulls
 * @param firmware that boots the disk in the image: {@code bios} or {@code uefi}; null: it holds a root file system
 * @param sshKeys whom the system on that disk lets in; public
 */
public record VmImage(
        String ref,
        String digest,
        List<PlatformDigest> platforms,
        @Nullable String firmware,
        List<String> sshKeys) {
    static final Set<String> FIRMWARE = Set.of("bios", "uefi");

    static final int MAX_KEYS = 32;
    /** As OpenSSH writes them, each on its line: type, key, comment. */
    private static final Pattern SSH_KEY =
            Pattern.compile("[a-z][a-z0-9@.-]{0,63} [A-Za-z0-9+/]{16,3000}=*( \\P{Cntrl}{0,256})?");

    static boolean areSshKeys(List<String> keys) {
        return keys.size() <= MAX_KEYS
                && keys.stream().allMatch(key -> SSH_KEY.matcher(key).matches());
    }

    VmImage withSshKeys(List<String> keys) {
        return new VmImage(ref, digest, platforms, firmware, keys);
    }

    /** What a node needs for it beside a driver. */
    List<String> capabilities() {
        return firmware == null ? List.of() : List.of("firmware_boot");
    }

    public VmImage {
        platforms = List.copyOf(platforms);
        sshKeys = List.copyOf(sshKeys);
    }

    /** Of Linux; a node has one of them. */
    List<String> architectures() {
        return platforms.stream()
                .filter(platform -> platform.os().equals("linux"))
                .map(PlatformDigest::arch)
                .sorted()
                .toList();
    }

    /** The one manifest that a node of this architecture pulls. */
    String digestFor(String arch) {
        return platforms.stream()
                .filter(platform ->
                        platform.os().equals("linux") && platform.arch().equals(arch))
                .map(PlatformDigest::digest)
                .findFirst()
                .orElse(digest);
    }
}
