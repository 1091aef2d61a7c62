package dev.vt.control.previews.preview;

import dev.vt.control.deploy.rollout.Deploy;
import dev.vt.control.deploy.rollout.Deploys;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.previews.preview.PreviewResponse.Status;
import org.jspecify.annotations.Nullable;

/** Derives the status of a preview from its fork and its deploy. */
final class PreviewViews {
    private PreviewViews() {}

    static PreviewResponse of(Preview preview, PreviewServices services) {
        return switch (preview.phase()) {
            case PREPARING ->
                of(preview, Status.PREPARING, services.fork(preview).detail());
            case STARTED ->
                of(
                        preview,
                        new Deploys(services.context().state())
                                .newest(preview.envId())
                                .orElseThrow());
            case FAILED -> of(preview, Status.FAILED, preview.detail());
            case DELETING ->
                of(
                        preview,
                        preview.row().deleted() ? Status.DELETED : Status.DELETING,
                        services.sharedVolume(preview)
                                .map(volume -> "its volume " + volume.name() + " is attached to another environment")
                                .orElse(preview.detail()));
        };
    }

    private static PreviewResponse of(Preview preview, Deploy deploy) {
        if (!deploy.releaseId().equals(preview.revision().releaseId())) {
            return of(preview, Status.FAILED, "its release was replaced by " + deploy.kind() + " " + deploy.id());
        }
        return switch (deploy.status()) {
            case QUEUED, ROLLING ->
                of(preview, Status.DEPLOYING, deploy.applied() ? null : "running the release command");
            case SUCCEEDED -> of(preview, Status.DEPLOYED, null);
            case FAILED, SUPERSEDED ->
                of(preview, Status.FAILED, ActiveProblem.cause(deploy.message(), deploy.reasonCode()));
        };
    }

    private static PreviewResponse of(Preview preview, Status status, @Nullable String detail) {
        Preview.Revision revision = preview.revision();
        return new PreviewResponse(
                preview.row(),
                preview.name(),
                status,
                detail,
                revision.url(),
                revision.releaseId(),
                revision.sequence(),
                revision.commit(),
                revision.expiresAt(),
                preview.databaseId());
    }
}
