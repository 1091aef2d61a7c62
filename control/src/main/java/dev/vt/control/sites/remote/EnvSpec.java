package dev.vt.control.sites.remote;

import dev.vt.control.sites.env.EnvKind;
import dev.vt.control.sites.env.EnvRules;
import dev.vt.control.sites.env.EnvSettings;
import dev.vt.control.sites.env.SiteEnv;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An environment as a host sees it. */
public record EnvSpec(
        String id,
        String siteId,
        String siteSlug,
        String name,
        EnvKind kind,
        String url,
        List<ServerName> hostnames,
        Php php,
        boolean pageCache,
        boolean objectCache,
        EnvSettings.FileModifications fileModifications,
        boolean basicAuth,
        boolean mail,
        boolean cron,
        boolean outboundHttp,
        List<String> sshKeys,
        List<String> healthPaths,
        List<String> persistentDirs,
        EnvRules rules) {
    public record ServerName(String name, boolean primary, boolean tls) {}

    public record Php(
            int memoryMb,
            int uploadMb,
            int maxExecutionSeconds,
            int workers,
            @Nullable String version) {}

    public static EnvSpec of(SiteEnv env, String url, List<ServerName> hostnames, EnvSettings settings) {
        return new EnvSpec(
                env.id(),
                env.siteId(),
                env.siteName(),
                env.name(),
                env.kind(),
                url,
                hostnames,
                new Php(
                        settings.phpMemoryMb(),
                        settings.phpUploadMb(),
                        settings.phpMaxExecutionSeconds(),
                        settings.phpWorkers(),
                        settings.phpVersion()),
                settings.pageCache(),
                settings.objectCache(),
                settings.fileModifications(),
                settings.basicAuth(),
                settings.mail(),
                settings.cron(),
                settings.outboundHttp(),
                settings.sshKeys(),
                settings.healthPaths(),
                settings.persistentDirs(),
                settings.rulesOrNone());
    }
}
