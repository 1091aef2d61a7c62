package dev.vt.control.deploy.imageretention;

import dev.vt.control.apps.desired.DesiredReleases;
import dev.vt.control.apps.release.Releases;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.compute.task.Tasks;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.state.VmImage;
import dev.vt.control.deploy.approval.Approvals;
import dev.vt.control.deploy.rollout.Deploys;
import dev.vt.control.storage.vmbackup.VmBackups;
import dev.vt.images.ImageReference;
import java.util.HashSet;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/**
 * What the cluster has done with images.
 *
 * @param needed the digests that are in use, are needed to restore a backup, or belong to recent releases, in whichever repository
 * @param released the images from which a release was ever created
 */
record ImageUses(Set<String> needed, Set<Image> released) {
    /** An image in one org's repository. */
    record Image(String orgId, String path, String digest) {}

    static ImageUses read(Handle handle, int keepReleases, Set<String> databaseReleaseIds) {
        Set<String> releaseIds = new HashSet<>(Deploys.recentReleaseIds(handle, keepReleases));
        releaseIds.addAll(Approvals.releaseIds(handle));
        releaseIds.addAll(DesiredReleases.releaseIds(handle));
        releaseIds.addAll(Tasks.releaseIds(handle));
        releaseIds.addAll(Instances.releaseIds(handle));
        releaseIds.addAll(databaseReleaseIds);
        Set<String> needed = new HashSet<>();
        Set<Image> released = new HashSet<>();
        for (Releases.ImageUse use : Releases.images(handle, keepReleases)) {
            String path = ImageReference.parse(use.imageRef()).path();
            use.digests().forEach(digest -> released.add(new Image(use.orgId(), path, digest)));
            if (use.recent() || releaseIds.contains(use.releaseId())) {
                needed.addAll(use.digests());
            }
        }
        for (VmImage image : Vms.images(handle, VmBackups.vmIds(handle))) {
            needed.add(image.digest());
            image.platforms().forEach(platform -> needed.add(platform.digest()));
        }
        return new ImageUses(needed, released);
    }
}
