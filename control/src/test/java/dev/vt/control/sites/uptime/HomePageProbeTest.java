package dev.vt.control.sites.uptime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.sites.remote.PageResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HomePageProbeTest {
    private static final PageResponse PAGE = new PageResponse(200, null, "<html>");

    private final List<String> requested = new ArrayList<>();

    /** The last response repeats. */
    private Probe probe(PageResponse... responses) {
        requested.clear();
        return HomePageProbe.run(
                url -> {
                    requested.add(url.toString());
                    return responses[Math.min(requested.size(), responses.length) - 1];
                },
                "http://shop.test",
                Set.of("shop.test", "www.shop.test"));
    }

    private static PageResponse redirect(String location) {
        return new PageResponse(302, location, "");
    }

    @Test
    void everyRequestBypassesThePageCache() {
        assertThat(probe(redirect("https://www.shop.test/?a=1"), redirect("/en/"), PAGE))
                .isEqualTo(new Probe.Passed());
        assertThat(requested)
                .containsExactly(
                        "http://shop.test/?vt-uptime=1",
                        "https://www.shop.test/?a=1&vt-uptime=1",
                        "https://www.shop.test/en/?vt-uptime=1");
    }

    @Test
    void noRedirectLeadsOffTheSite() {
        for (String location : List.of(
                "http://other.test/",
                "//other.test/",
                "http://shop.test@other.test/",
                "ftp://shop.test/",
                "mailto:a@shop.test",
                "http://[")) {
            assertThat(probe(redirect(location), PAGE)).as(location).isInstanceOf(Probe.Inconclusive.class);
            assertThat(requested).hasSize(1);
        }
    }

    @Test
    void brokenPagesFail() {
        assertThat(probe(new PageResponse(502, null, "Bad Gateway"))).isEqualTo(new Probe.Failed("HTTP status 502"));
        assertThat(probe(new PageResponse(503, null, "Maintenance"))).isEqualTo(new Probe.Failed("HTTP status 503"));
        assertThat(probe(new PageResponse(200, null, "\n"))).isEqualTo(new Probe.Failed("the home page is blank"));
        assertThat(probe(redirect("/"))).isEqualTo(new Probe.Failed("more than 3 redirects"));
        assertThat(probe(redirect("/wp-admin/install.php"), PAGE)).isInstanceOf(Probe.Failed.class);
    }

    @Test
    void aPasswordOrAPauseSaysNothingAboutPhp() {
        assertThat(probe(new PageResponse(401, null, ""))).isInstanceOf(Probe.Inconclusive.class);
        assertThat(probe(new PageResponse(503, null, "This site is being updated. Try again in a few seconds.\n")))
                .isEqualTo(new Probe.Paused());
    }
}
