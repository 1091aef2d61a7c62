package dev.vt.control.sites.deploy;

import dev.vt.control.framework.json.Schema.Ref;

/** A newer version of WordPress, a plugin or a theme. */
@Ref("SiteUpdate")
public record Update(Kind kind, String name, String version, String newVersion) {
    public enum Kind {
        CORE,
        PLUGIN,
        THEME
    }

    String describe() {
        return name + " " + version + " -> " + newVersion;
    }
}
