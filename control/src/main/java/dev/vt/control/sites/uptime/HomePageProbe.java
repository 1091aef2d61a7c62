package dev.vt.control.sites.uptime;

import dev.vt.control.sites.remote.PageResponse;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Set;

/** Requests a home page as a visitor would, and judges the answer. Thread-safe. */
final class HomePageProbe {
    /** Requests one URL from the site's host. */
    @FunctionalInterface
    interface Pages {
        PageResponse get(URI url) throws IOException;
    }

    /** The page cache stores no request with this parameter, so PHP must answer. */
    private static final String UNCACHED = "vt-uptime=1";

    private static final String PAUSE_TEXT = "This site is being updated.";
    private static final int MAX_REDIRECTS = 3;

    private HomePageProbe() {}

    /** @param hostnames those of the site; a redirect to any other is not followed */
    static Probe run(Pages pages, String siteUrl, Set<String> hostnames) {
        try {
            URI url = new URI(siteUrl + "/");
            for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
                PageResponse response = pages.get(uncached(url));
                if (response.status() / 100 != 3 || response.location() == null) {
                    return judge(response);
                }
                url = url.resolve(new URI(response.location()));
                if (!isOnSite(url, hostnames)) {
                    return new Probe.Inconclusive("the home page redirects to another site");
                }
                if (url.getRawPath().endsWith("/wp-admin/install.php")) {
                    return new Probe.Failed("WordPress finds no tables, and redirects to its installer");
                }
            }
            return new Probe.Failed("more than " + MAX_REDIRECTS + " redirects");
        } catch (URISyntaxException e) {
            return new Probe.Inconclusive("the home page redirects to a malformed URL");
        } catch (IOException e) {
            return new Probe.Failed(String.valueOf(e.getMessage()));
        }
    }

    private static boolean isOnSite(URI url, Set<String> hostnames) {
        return ("http".equals(url.getScheme()) || "https".equals(url.getScheme()))
                && url.getHost() != null
                && hostnames.contains(url.getHost().toLowerCase(Locale.ROOT));
    }

    private static URI uncached(URI url) throws URISyntaxException {
        String query = url.getRawQuery();
        String wanted = query == null ? UNCACHED : query.contains(UNCACHED) ? query : query + "&" + UNCACHED;
        return new URI(url.getScheme() + "://" + url.getRawAuthority() + url.getRawPath() + "?" + wanted);
    }

    private static Probe judge(PageResponse response) {
        if (response.status() == 401) {
            return new Probe.Inconclusive("the home page requires a password");
        }
        if (response.status() == 503 && response.body().startsWith(PAUSE_TEXT)) {
            return new Probe.Paused();
        }
        if (response.status() / 100 != 2) {
            return new Probe.Failed("HTTP status " + response.status());
        }
        return response.body().isBlank() ? new Probe.Failed("the home page is blank") : new Probe.Passed();
    }
}
