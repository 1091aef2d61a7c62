package dev.vt.agent.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.runtime.channel.GuestEvents;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class TentativeEventsTest {
    /** An inherited default would make guests that start from a snapshot behave differently from those that boot. */
    @Test
    void overridesEveryMethodOfGuestEvents() {
        assertThat(names(TentativeEvents.class)).containsAll(names(GuestEvents.class));
    }

    private static List<String> names(Class<?> type) {
        return Arrays.stream(type.getDeclaredMethods()).map(Method::getName).toList();
    }
}
