package dev.vt.cli.site.host;

import dev.vt.cli.core.Session;
import dev.vt.cli.resource.DescribeCommand;

/** A site host that the user named. */
public record HostRef(String id, String name, String address) {
    public static HostRef find(Session session, String nameOrId) {
        return DescribeCommand.find(session, SiteHostCli.SITE_HOST, nameOrId).as(HostRef.class);
    }

    String path(Session session) {
        return session.target().orgPath() + "/site-hosts/" + id;
    }
}
