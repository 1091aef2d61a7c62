package dev.vt.cli.site.updaterun;

/** A newer version of WordPress, a plugin or a theme. */
record Update(String kind, String name, String version, String newVersion) {
    String describe() {
        return (kind.equals("core") ? "WordPress" : kind + " " + name) + " " + version + " -> " + newVersion;
    }
}
