package dev.vt.control.transport.machineapi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A node ignores a plan whose cursor is not above that of its current plan. */
class SentPlansTest {
    private final SentPlans<String> sent = new SentPlans<>(5);

    private void assertComesOnceMore(String content, long cursor) {
        assertThat(sent.offer(content, cursor - 1, cursor - 1)).isFalse();
        assertThat(sent.offer(content, cursor, cursor + 1)).isTrue();
        assertThat(sent.offer(content, cursor + 1, cursor + 2)).isFalse();
    }

    @Test
    void anAcceptedPlanIsNotSentAgain() {
        assertThat(sent.offer("a", 6, 6)).isTrue();
        assertThat(sent.offer("a", 7, 8)).isFalse();
        assertThat(sent.offer("b", 8, 8)).isTrue();
    }

    @Test
    void aSecondPlanWithTheSameCursorIsResent() {
        sent.offer("a", 6, 6);
        sent.offer("b", 6, 6);
        assertComesOnceMore("b", 7);
    }

    @Test
    void aFirstPlanAtTheCursorOfTheHelloIsResent() {
        assertThat(sent.offer("a", 5, 5)).isTrue();
        assertComesOnceMore("a", 6);
    }

    @Test
    void aPlanNewerThanItsCursorIsResent() {
        sent.offer("a", 6, 8);
        assertComesOnceMore("a", 8);
    }
}
