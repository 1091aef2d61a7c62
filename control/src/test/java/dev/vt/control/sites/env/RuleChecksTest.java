package dev.vt.control.sites.env;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.control.framework.json.RecordJson;
import dev.vt.kernel.Json;
import dev.vt.kernel.ProblemException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RuleChecksTest {
    private static void check(String json) {
        new RuleChecks("shop", Set.of("shop.example"))
                .check(RecordJson.read(Json.parse(json.replace('\'', '"')), EnvRules.class));
    }

    private static void accepted(String json) {
        assertThatCode(() -> check(json)).as("%s", json).doesNotThrowAnyException();
    }

    private static void refused(String json, String cause) {
        assertThatThrownBy(() -> check(json), "%s", json)
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining(cause);
    }

    /** Each rule is a path and a target, separated by a space. */
    private static String redirects(String... rules) {
        return Arrays.stream(rules)
                .map(rule -> "{'path': '" + rule.replaceFirst(" ", "', 'to': '") + "'}")
                .collect(joining(", ", "{'redirects': [", "]}"));
    }

    private static String redirects(int count, IntFunction<String> rule) {
        return redirects(IntStream.range(0, count).mapToObj(rule).toArray(String[]::new));
    }

    private static String denied(String path) {
        return "{'denied_paths': ['" + path + "']}";
    }

    private static String header(String name, String value) {
        return "{'headers': [{'name': '" + name + "', 'value': '" + value + "'}]}";
    }

    @Test
    void loopsAreRefusedInEverySpelling() {
        refused(redirects("/a /a"), "loop: /a to /a");
        refused(redirects("/a /a/?x=1#top"), "loop");
        refused(redirects("/café /caf%C3%A9"), "loop");
        refused(redirects("/a /b", "/b /c", "/c /a"), "/a to /b, /b to /c, /c to /a");
        refused(redirects("/* /maintenance"), "loop");
        refused(redirects("/a/* /a/b/*"), "loop");
        refused(redirects("/a/* /b/*", "/b/x /a/x"), "loop");
        refused(redirects("/a/* /b/*", "/b/x/* /a/x/*"), "loop");
        refused(redirects("/a https://SHOP.example/a"), "is on shop itself");
        refused(redirects(11, i -> "/" + i + " /" + (i + 1)), "more than 10 redirects");
    }

    @Test
    void chainsThatEndAreAccepted() {
        accepted(redirects("/a /b", "/b /c", "/About /about", "/x/* /xy/*"));
        accepted(redirects("/blog/* /*", "/a/b/* /a/*"));
        accepted(redirects("/* https://new.example/*"));
        accepted(redirects("/a/* /b/*", "/b/* /a/end", "/a/end https://other.example"));
    }

    @Test
    void aRedirectNeedsAPathATargetAndAStatus() {
        refused(redirects("old /new"), "not a valid path");
        refused(redirects("/old?id=1 /new"), "not a valid path");
        refused(redirects("/old //other.example"), "neither a path nor");
        refused(redirects("/old javascript:alert(1)"), "neither a path nor");
        refused(redirects("/old/* https://other.example*"), "neither a path nor");
        refused(redirects("/old /new/*"), "only as the last segment");
        refused(redirects("/old* /new"), "only as the last segment");
        refused(redirects("/old /a", "/old/ /b"), "twice");
        refused("{'redirects': [{'path': '/a', 'to': '/b', 'status': 200}]}", "200 is not");
    }

    @Test
    void whatVtAndWordPressNeedCannotBeDeniedOrRedirected() {
        refused(denied("/.well-known/acme-challenge/"), "reserved");
        refused(redirects("/.well-known/%61cme-challenge/* https://other.example/*"), "reserved");
        refused(denied("/vt-login"), "reserved");
        for (String path : List.of("/", "/*", "/*.php", "/INDEX.php", "/ind*")) {
            refused(denied(path), "every page");
        }
        for (String path : List.of("/index", "/wp-content/uploads/*.pdf", "/a b/$x;{", "/wp-json/wp/v2/users")) {
            accepted(denied(path));
        }
        for (String path : List.of("/a//b", "/a/../b", "/a%0ab", "/a/%2e%2e")) {
            refused(denied(path), "not a valid path");
        }
        refused(denied("/*/a/*"), "more than one *");
    }

    @Test
    void aHeaderCannotBreakResponsesOrNameAVariable() {
        accepted(header("Content-Security-Policy", "default-src https:; img-src *"));
        refused(header("content-LENGTH", "1"), "would break");
        refused(header("CDN-Cache-Control", "max-age=60"), "private pages");
        refused(header("X A", "1"), "not a valid header name");
        refused(header("X-Origin", "$http_origin"), "dollar sign");
        refused(header("X-Empty", " "), "not empty");
    }

    @Test
    void countsAndSizesAreBounded() {
        accepted(redirects(200, i -> "/old-" + i + " /new"));
        refused(redirects(201, i -> "/old-" + i + " /new"), "200 redirects");
        refused(redirects(100, i -> "/old-" + i + " /" + "n".repeat(400)), "32 KiB");
        refused(denied("/" + "é".repeat(100)), "longer than 200 bytes");
        refused("{'uncached_cookies': ['a=b']}", "not the name of a cookie");
    }
}
