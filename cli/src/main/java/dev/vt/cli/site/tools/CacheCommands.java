package dev.vt.cli.site.tools;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.site.SiteEnvRef;
import dev.vt.cli.site.job.JobWait;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The subcommands of {@code vt sites cache}. */
final class CacheCommands {
    private CacheCommands() {}

    @SuppressWarnings("NullAway.Init")
    abstract static class Toggle extends EnvCommand {
        @Option(names = "--page", description = "The page cache in nginx (default)")
        private boolean page;

        @Option(names = "--object", description = "The object cache in Redis")
        private boolean object;

        @Mixin
        private JobWait wait;

        final int set(Session session, boolean enabled) {
            Map<String, Boolean> body = new LinkedHashMap<>();
            if (page || !object) {
                body.put("page_cache", enabled);
            }
            if (object) {
                body.put("object_cache", enabled);
            }
            SiteEnvRef env = env(session);
            String caches = "the " + String.join(" and the ", body.keySet()).replace('_', ' ') + " of " + env.label();
            String activity = (enabled ? "enabling " : "disabling ") + caches;
            Doc response = session.change("PATCH", env.path() + "/settings", body, activity);
            return wait.finish(session, response, activity, (enabled ? "enabled " : "disabled ") + caches);
        }
    }

    @Command(name = "enable", description = "Enable the page cache, the object cache or both")
    static final class Enable extends Toggle {
        @Override
        protected int run(Session session) {
            return set(session, true);
        }
    }

    @Command(name = "disable", description = "Disable the page cache, the object cache or both")
    static final class Disable extends Toggle {
        @Override
        protected int run(Session session) {
            return set(session, false);
        }
    }

    @Command(name = "purge", description = "Empty both caches of an environment")
    @SuppressWarnings("NullAway.Init")
    static final class Purge extends EnvCommand {
        @Mixin
        private JobWait wait;

        @Override
        protected int run(Session session) {
            SiteEnvRef env = env(session);
            String activity = "purging the caches of " + env.label();
            return wait.finish(
                    session,
                    session.change("POST", env.path() + "/cache/purge", null, activity),
                    activity,
                    "purged the caches of " + env.label());
        }
    }
}
