package dev.vt.control.sites.inventory;

import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.sites.deploy.Update;
import java.util.List;

/**
 * The answer of a host to the query {@code updates}. The site's own code produces it, so its size is limited here.
 *
 * @param wordpressVersion empty if the host has an earlier version of vt-site
 */
record Installed(
        @OmitEmpty String wordpressVersion,
        @OmitEmpty String phpVersion,
        @OmitEmpty List<Component> components,
        @OmitEmpty List<Update> items) {
    private static final int MAX_COMPONENTS = 1000;
    private static final int MAX_TEXT = 128;

    /** An installed plugin or theme. */
    @Ref("SiteComponent")
    record Component(Update.Kind kind, String name, String version, boolean active) {
        Component {
            name = cut(name);
            version = cut(version);
        }
    }

    Installed {
        wordpressVersion = cut(wordpressVersion);
        phpVersion = cut(phpVersion);
        components = components.stream().limit(MAX_COMPONENTS).toList();
        items = items.stream()
                .limit(MAX_COMPONENTS)
                .map(item -> new Update(item.kind(), cut(item.name()), cut(item.version()), cut(item.newVersion())))
                .toList();
    }

    boolean has(Update.Kind kind, String name) {
        return components.stream()
                .anyMatch(each -> each.kind() == kind && each.name().equals(name));
    }

    private static String cut(String text) {
        return text.codePointCount(0, text.length()) <= MAX_TEXT
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_TEXT));
    }
}
