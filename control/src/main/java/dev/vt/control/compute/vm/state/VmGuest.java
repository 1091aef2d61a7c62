package dev.vt.control.compute.vm.state;

import dev.vt.control.apps.release.ReleaseImage.PlatformDigest;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The user data and the CD-ROM of a VM that boots by firmware.
 *
 * @param iso the image that holds the medium; null if the drive is empty
 */
public record VmGuest(UserData userData, @Nullable Iso iso) {
    public static final VmGuest NONE = new VmGuest(UserData.NONE, null);

    /**
     * Refers to encrypted cloud-init user data. Clones and templates share the record of their source.
     *
     * @param id null if there is none
     * @param revision how often it was set. Removing it does not count, so that cloud-init does not run again.
     */
    public record UserData(
            @Ref("id") @Text(min = 4, max = 64) @Nullable String id,
            @Range(min = 0) int sizeBytes,
            @Range(min = 0) int revision) {
        public static final UserData NONE = new UserData(null, 0, 0);

        public UserData removed() {
            return new UserData(null, 0, revision);
        }
    }

    /**
     * An OCI image whose only file in {@code /disk} is an ISO, pinned when it was inserted.
     *
     * @param digest the digest that the reference resolved to
     * @param manifestDigest the manifest that a node pulls
     */
    public record Iso(
            @Text(max = 512) String ref,
            @Text(max = 128) String digest,
            @Text(max = 128) String manifestDigest) {
        public VmImage image() {
            return new VmImage(
                    ref,
                    digest,
                    List.of(new PlatformDigest("linux", VmImage.FIRMWARE_ARCH, manifestDigest)),
                    null,
                    List.of());
        }
    }

    /** Returns the settings of a clone or template of this VM. */
    public VmGuest inherited() {
        return userData.id() == null ? NONE : new VmGuest(userData, null);
    }

    public VmGuest withUserData(UserData other) {
        return new VmGuest(other, iso);
    }

    public VmGuest withIso(@Nullable Iso other) {
        return new VmGuest(userData, other);
    }
}
