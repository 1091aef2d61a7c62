package dev.vt.control.sites.deploy;

import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Selects what to update. */
public record UpdateRequest(
        @Doc("WordPress, and every plugin and theme that has an update.") @OmitEmpty
        boolean all,

        @Doc("WordPress, to its latest version.") @OmitEmpty boolean core,

        @Doc("WordPress, to this version.")
        @Text(max = 32, pattern = "^[0-9]+(\\.[0-9]+){1,2}(-[A-Za-z0-9]+)?$")
        @Nullable
        String coreVersion,

        @OmitEmpty @Size(max = 200) List<@Text(min = 1, max = 128) String> plugins,
        @OmitEmpty @Size(max = 200) List<@Text(min = 1, max = 128) String> themes,
        @Doc("Every plugin that has an update.") @OmitEmpty boolean allPlugins,
        @Doc("Every theme that has an update.") @OmitEmpty boolean allThemes)
        implements RequestReader.Rules {
    @Override
    public void check(Checks checks) {
        checks.that(
                !selectsNothing(),
                "/all",
                "must be true unless core, core_version, plugins, themes, all_plugins or all_themes is set");
    }

    public boolean selectsNothing() {
        return !(all || core || allPlugins || allThemes || coreVersion != null || isNamed(plugins) || isNamed(themes));
    }

    boolean includes(Update update) {
        return all
                || switch (update.kind()) {
                    case CORE -> core;
                    case PLUGIN -> allPlugins || plugins.contains(update.name());
                    case THEME -> allThemes || themes.contains(update.name());
                };
    }

    private static boolean isNamed(@Nullable List<String> names) {
        return names != null && !names.isEmpty();
    }
}
