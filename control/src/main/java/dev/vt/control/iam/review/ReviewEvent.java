package dev.vt.control.iam.review;

import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;

/** The events of an access review. */
sealed interface ReviewEvent {
    EventCodec<ReviewEvent> CODEC = EventCodec.of(ReviewEvent.class, "access_review");

    @EventType("access_review.created")
    record Created(
            @Text(max = 254) String reviewer,
            @Text(max = 64) String digest,
            int entryCount,
            @Text(max = 1000) String note)
            implements ReviewEvent {}
}
