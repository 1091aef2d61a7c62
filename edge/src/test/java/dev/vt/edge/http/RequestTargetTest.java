package dev.vt.edge.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class RequestTargetTest {
    private static RequestTarget target(String uri) {
        return Objects.requireNonNull(RequestTarget.parse(uri, "App.Example.com.:8443"));
    }

    @Test
    void hostnameIsNormalizedAndAnAbsoluteTargetOverridesIt() {
        assertThat(target("/").hostname()).isEqualTo("app.example.com");
        assertThat(target("HTTPS://other.example.com?q"))
                .isEqualTo(new RequestTarget("other.example.com", "other.example.com", "/", "?q"));
        assertThat(target("https://user@other.example.com/").hostname()).isEmpty();
    }

    @Test
    void dotSegmentsAreResolvedAndNothingElseChanges() {
        assertThat(target("/a/./b/../c").uri()).isEqualTo("/a/c");
        assertThat(target("/../../a").uri()).isEqualTo("/a");
        assertThat(target("/a/b/.%2E").uri()).isEqualTo("/a/");
        assertThat(target("/..").uri()).isEqualTo("/");
        assertThat(target("//a/.b/.../%2f%?/../").uri()).isEqualTo("//a/.b/.../%2f%?/../");
        assertThat(target("/\u00c3\u00a4").uri()).isEqualTo("/%C3%A4");
    }

    @Test
    void anEncodedSlashSeparatesNoSegments() {
        assertThat(target("/%61pi%2Fx").routingPath()).isEqualTo("/api%2Fx");
    }

    @Test
    void parentSegmentsThatOnlySomeServersSeeAreFound() {
        assertThat(List.of("/a/..%2Fb", "/a/%2e%2e%5cb", "/a/..;/b", "/a/x%2f.."))
                .allMatch(uri -> target(uri).hasHiddenParentSegment());
        assertThat(List.of("/a/..b", "/a/b..", "/a/x%2fy"))
                .noneMatch(uri -> target(uri).hasHiddenParentSegment());
    }

    @Test
    void malformedTargetsAndHostsAreRefused() {
        assertThat(List.of("", "*", "a/b", "/a b", "/a\r\n", "/a#b", "ftp://a.example.com/"))
                .allMatch(uri -> RequestTarget.parse(uri, "a.example.com") == null);
        assertThat(List.of("", "a.example.com:80\";for=x")).allMatch(host -> RequestTarget.parse("/", host) == null);
    }
}
