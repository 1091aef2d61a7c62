package dev.vt.cli.site;

import dev.vt.cli.core.OwnAccess;
import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.site.host.SiteHostCli;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the PHP version that an environment runs: its setting, or the default of its host. */
final class PhpVersion {
    private record Settings(@Nullable String phpVersion) {}

    private record Env(String hostId, Settings settings, boolean settingsPending) {}

    private record Php(@Nullable String defaultVersion) {}

    private record Host(Php php) {}

    private PhpVersion() {}

    /** Adds the member {@code php_version}. It is null while settings are pending, because the host may run the old version or the new one. */
    static Doc addTo(Session session, Doc environment) {
        Env env = environment.as(Env.class);
        String version = env.settings().phpVersion();
        if (version == null) {
            version = OwnAccess.ifVisible(() -> DescribeCommand.find(session, SiteHostCli.SITE_HOST, env.hostId()))
                    .map(host -> host.as(Host.class).php().defaultVersion())
                    .orElse(null);
        }
        Map<String, @Nullable Object> members = new LinkedHashMap<>(environment.members());
        members.put("php_version", env.settingsPending() ? null : version);
        return new Doc(members);
    }
}
