package dev.vt.cli.core;

import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the IDs of releases, nodes, VMs, volumes, users, projects and orgs to names for text output. Each collection is read at
 * most once. An ID stays as it is if the user may not read its name; only operators may list nodes, for example.
 */
public final class Labels {
    private static final Pattern NODE_ID = Pattern.compile("\\bnode_[0-9a-hjkmnp-tv-z]{26}\\b");

    private final Session session;
    private final Map<String, String> names = new HashMap<>();
    private final Set<String> read = new HashSet<>();

    Labels(Session session) {
        this.session = session;
    }

    /**
     * Returns the name for an ID. In any other text, only node IDs are replaced: the server uses them in messages that a
     * tenant may read, and other IDs in a message may be what distinguishes two resources of the same name.
     */
    public String of(String text) {
        return Target.isId(text)
                ? name(text)
                : NODE_ID.matcher(text).replaceAll(id -> Matcher.quoteReplacement(name(id.group())));
    }

    private String name(String text) {
        if (!names.containsKey(text)) {
            try {
                load(text);
            } catch (CliException unreadable) {
                if (session.shell().interrupts().raised()) {
                    throw unreadable;
                }
            }
            names.putIfAbsent(text, text);
        }
        return names.getOrDefault(text, text);
    }

    private void load(String id) {
        Target target = session.target();
        switch (id.substring(0, id.indexOf('_'))) {
            case "node" -> list("/v1/nodes", Labels::nameOf);
            case "vm" -> list("/v1/vms", Labels::nameOf);
            case "pg" -> list(target.orgPath() + "/databases", Labels::nameOf);
            case "vol" -> list(target.orgPath() + "/volumes", Labels::nameOf);
            case "org" -> list("/v1/orgs", Labels::nameOf);
            case "prj" -> list(target.orgPath() + "/projects", Labels::nameOf);
            case "sp" -> list(target.orgPath() + "/service-principals", Labels::nameOf);
            case "usr" ->
                list(target.hasOrg() ? target.orgPath() + "/members" : "/v1/users", user -> user.str("email"));
            case "rel" -> loadRelease(id);
            default -> {}
        }
    }

    private void loadRelease(String id) {
        Target target = session.target();
        if (target.has("app")) {
            list(target.orgPath() + "/apps/" + target.app().str("id") + "/releases", Labels::version);
        }
        if (!names.containsKey(id)) {
            names.put(id, version(session.api().once().get(target.orgPath() + "/releases/" + id, "reading a release")));
        }
    }

    private static String nameOf(Doc resource) {
        return resource.str("name");
    }

    private static String version(Doc release) {
        return "v" + release.str("number");
    }

    private void list(String collection, Function<Doc, String> name) {
        if (read.add(collection)) {
            for (Doc item : session.api().once().list(collection, "reading names")) {
                // A member is identified by its user.
                names.put(item.get("user_id").text().orElse(item.str("id")), name.apply(item));
            }
        }
    }
}
