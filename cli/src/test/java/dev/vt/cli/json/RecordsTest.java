package dev.vt.cli.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecordsTest {
    private enum Status {
        SHUTTING_DOWN,
        UNKNOWN
    }

    private enum Closed {
        YES
    }

    private record Disk(long sizeBytes) {}

    private record Vm(
            String overlayIpv6,
            Status status,
            boolean nested,
            Disk root,
            @Nullable Disk data,
            List<Disk> disks,
            Map<String, String> labels,
            @Nullable Integer exitCode,
            @Nullable Instant createdAt) {}

    private record WithClosedEnum(Closed answer) {}

    private static Doc json(String text) throws IOException {
        return JsonReader.read(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void membersFillComponentsAndOthersAreIgnored() throws IOException {
        Doc response = json("""
                {"overlay_ipv6": "fd00::1", "status": "shutting_down", "nested": true, "root": {"size_bytes": 1},
                 "data": {"size_bytes": 2}, "disks": [{"size_bytes": 3}], "labels": {"teamName": "a"}, "exit_code": 0,
                 "created_at": "2030-01-02T03:04:05Z", "added_later": 1}""");

        assertThat(response.as(Vm.class))
                .isEqualTo(new Vm(
                        "fd00::1",
                        Status.SHUTTING_DOWN,
                        true,
                        new Disk(1),
                        new Disk(2),
                        List.of(new Disk(3)),
                        Map.of("teamName", "a"),
                        0,
                        Instant.parse("2030-01-02T03:04:05Z")));
    }

    @Test
    void missingMembersAreEmptyOrNull() throws IOException {
        assertThat(json("{\"exit_code\": null}").as(Vm.class))
                .isEqualTo(new Vm("", Status.UNKNOWN, false, new Disk(0), null, List.of(), Map.of(), null, null));
    }

    @Test
    void anEnumValueOfANewerServerIsUnknown() throws IOException {
        assertThat(json("{\"status\": \"hibernating\"}").as(Vm.class).status()).isEqualTo(Status.UNKNOWN);
    }

    @Test
    void anEnumWithoutUnknownIsABug() throws IOException {
        Doc response = json("{\"answer\": \"yes\"}");
        assertThatIllegalStateException()
                .isThrownBy(() -> response.as(WithClosedEnum.class))
                .withMessageContaining("UNKNOWN");
    }
}
