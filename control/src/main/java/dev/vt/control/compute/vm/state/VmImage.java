package dev.vt.control.compute.vm.state;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.vt.api.node.GuestSetup;
import dev.vt.control.apps.release.ReleaseImage.PlatformDigest;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The OCI image of a VM, pinned when the VM was created. It holds either a root file system or a bootable disk.
 *
 * @param ref the reference as the user wrote it
 * @param digest the digest that the reference resolved to
 * @param platforms the manifest that a node pulls, per platform
 * @param firmware {@code bios} or {@code uefi} for a bootable disk; null for a root file system
 * @param sshKeys the SSH public keys that the system on the disk authorizes
 */
public record VmImage(
        String ref,
        String digest,
        List<PlatformDigest> platforms,
        @JsonInclude(NON_EMPTY) @Nullable String firmware,
        @OmitEmpty List<String> sshKeys) {
    public static final Set<String> FIRMWARE = Set.of("bios", "uefi");

    public static final int MAX_KEYS = 32;

    /** The only architecture that boots by firmware. */
    public static final String FIRMWARE_ARCH = "amd64";

    /** One public key in OpenSSH format: type, key and optional comment. */
    private static final Pattern SSH_KEY =
            Pattern.compile("[a-z][a-z0-9@.-]{0,63} [A-Za-z0-9+/]{16,3000}=*( \\P{Cntrl}{0,256})?");

    public static boolean areSshKeys(List<String> keys) {
        return keys.size() <= MAX_KEYS
                && keys.stream().allMatch(key -> SSH_KEY.matcher(key).matches());
    }

    /** Returns the image of a VM whose disk starts empty. Like the empty base image of a Dockerfile, it is named scratch. */
    public static VmImage blank(String firmware, List<String> sshKeys) {
        return new VmImage("scratch", "", List.of(new PlatformDigest("linux", FIRMWARE_ARCH, "")), firmware, sshKeys);
    }

    public VmImage withSshKeys(List<String> keys) {
        return new VmImage(ref, digest, platforms, firmware, keys);
    }

    /** Returns the driver capabilities that the image requires. */
    public List<String> capabilities() {
        if (firmware == null) {
            return List.of();
        }
        return digest.isEmpty() ? List.of("firmware_boot", GuestSetup.CAPABILITY) : List.of("firmware_boot");
    }

    public VmImage {
        platforms = List.copyOf(platforms);
        sshKeys = List.copyOf(sshKeys);
    }

    /** Returns the image's Linux architectures. */
    public List<String> architectures() {
        return platforms.stream()
                .filter(platform -> platform.os().equals("linux"))
                .map(PlatformDigest::arch)
                .sorted()
                .toList();
    }

    /** Returns the digest of the manifest that a node of this architecture pulls. */
    public String digestFor(String arch) {
        return platforms.stream()
                .filter(platform ->
                        platform.os().equals("linux") && platform.arch().equals(arch))
                .map(PlatformDigest::digest)
                .findFirst()
                .orElse(digest);
    }
}
