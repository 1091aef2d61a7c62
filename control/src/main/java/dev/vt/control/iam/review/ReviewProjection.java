package dev.vt.control.iam.review;

import dev.vt.control.framework.resource.ResourceProjection;

/** Maintains the core view {@code access_reviews}. */
final class ReviewProjection extends ResourceProjection<ReviewEvent> {
    ReviewProjection() {
        super(AccessReview.TYPE, ReviewEvent.CODEC, 1);
    }

    @Override
    protected void project(ReviewEvent event, Row row) {
        switch (event) {
            case ReviewEvent.Created(var reviewer, var digest, var entryCount, var note) ->
                row.set("reviewer", reviewer)
                        .set("digest", digest)
                        .set("entry_count", entryCount)
                        .set("note", note)
                        .insert();
        }
    }
}
