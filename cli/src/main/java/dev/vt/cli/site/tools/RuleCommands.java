package dev.vt.cli.site.tools;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.site.SiteEnvRef;
import dev.vt.cli.site.job.JobWait;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The subcommands of {@code vt sites rules}. */
final class RuleCommands {
    private record Redirect(String path, String to, int status) {}

    private record Header(String name, String value) {}

    private record Rules(
            List<Redirect> redirects,
            List<String> deniedPaths,
            List<Header> headers,
            List<String> uncachedPaths,
            List<String> uncachedCookies,
            List<String> uncachedParameters) {}

    private record Settings(Rules rules, boolean pageCache) {}

    private record Env(Settings settings, boolean settingsPending) {}

    private RuleCommands() {}

    /** The rules that are added and removed with the same flags. */
    abstract static class Edit extends EnvCommand {
        @Option(
                names = "--deny",
                paramLabel = "PATH",
                description = "Path that answers 403, with those below it; repeatable")
        private List<String> deniedPaths = new ArrayList<>();

        @Option(
                names = "--uncached-path",
                paramLabel = "PATH",
                description = "Path that bypasses the page cache, with those below it; repeatable")
        private List<String> uncachedPaths = new ArrayList<>();

        @Option(
                names = "--uncached-cookie",
                paramLabel = "NAME",
                description = "Cookie that bypasses the page cache; repeatable")
        private List<String> uncachedCookies = new ArrayList<>();

        @Option(
                names = "--uncached-parameter",
                paramLabel = "NAME",
                description = "Tracking parameter that bypasses the page cache; repeatable")
        private List<String> uncachedParameters = new ArrayList<>();

        @Mixin
        private JobWait wait = new JobWait();

        final int submit(Session session, String path, List<?> redirects, List<?> headers) {
            Map<String, List<?>> body = new LinkedHashMap<>();
            body.put("redirects", redirects);
            body.put("denied_paths", deniedPaths);
            body.put("headers", headers);
            body.put("uncached_paths", uncachedPaths);
            body.put("uncached_cookies", uncachedCookies);
            body.put("uncached_parameters", uncachedParameters);
            body.values().removeIf(List::isEmpty);
            if (body.isEmpty()) {
                throw usage("name a rule with --redirect, --deny, --header or one of the --uncached flags");
            }
            SiteEnvRef env = env(session);
            String activity = "changing the rules of " + env.label();
            return wait.finish(
                    session,
                    session.change("POST", env.path() + path, body, activity),
                    activity,
                    "changed the rules of " + env.label(),
                    new Receipt.Next("list", "vt sites rules list " + env.label()));
        }
    }

    @Command(
            name = "add",
            description = "Add rules; a redirect of the same path or a header of the same name is replaced")
    static final class Add extends Edit {
        @Option(
                names = "--redirect",
                paramLabel = "PATH",
                description = "Path to redirect; end it with /* to include those below it")
        private @Nullable String redirect;

        @Option(
                names = "--to",
                paramLabel = "TARGET",
                description = "Path or URL to redirect to; end it with /* to append the rest of the path")
        private @Nullable String to;

        @Option(
                names = "--status",
                paramLabel = "CODE",
                description = "Status of the redirect: 301, 302, 307 or 308 (default: 301)")
        private @Nullable Integer status;

        @Option(names = "--header", paramLabel = "NAME:VALUE", description = "Header of every response; repeatable")
        private List<String> headers = new ArrayList<>();

        @Override
        protected int run(Session session) {
            return submit(
                    session,
                    "/rules",
                    redirects(),
                    headers.stream().map(this::header).toList());
        }

        private List<Map<String, Object>> redirects() {
            if (redirect != null && to != null) {
                return List.of(Map.of("path", redirect, "to", to, "status", Objects.requireNonNullElse(status, 301)));
            }
            if (redirect != null || to != null || status != null) {
                throw usage("a redirect needs both --redirect and --to, as in --redirect /old --to /new");
            }
            return List.of();
        }

        private Map<String, String> header(String line) {
            String[] parts = line.split(":", 2);
            if (parts.length < 2) {
                throw usage("--header needs a name and a value, as in --header 'X-Frame-Options: SAMEORIGIN'");
            }
            return Map.of("name", parts[0].strip(), "value", parts[1].strip());
        }
    }

    @Command(name = "remove", description = "Remove rules; the others remain")
    static final class Remove extends Edit {
        @Option(names = "--redirect", paramLabel = "PATH", description = "Path of a redirect; repeatable")
        private List<String> redirects = new ArrayList<>();

        @Option(names = "--header", paramLabel = "NAME", description = "Name of a header; repeatable")
        private List<String> headers = new ArrayList<>();

        @Override
        protected int run(Session session) {
            return submit(session, "/rules/remove", redirects, headers);
        }
    }

    @Command(name = "list", description = "List the redirects, denied paths, headers and cache exclusions")
    static final class ListRules extends EnvCommand {
        @Override
        protected int run(Session session) {
            SiteEnvRef ref = env(session);
            Env env = ref.env().as(Env.class);
            List<Row> rows = rows(env.settings().rules());
            if (session.globals().isIds()) {
                rows.forEach(row -> session.out().println(row.name()));
                return 0;
            }
            Table table = new Table("KIND", "NAME", "VALUE");
            rows.forEach(row -> table.row(row.kind(), row.name(), row.describe()));
            session.printList(
                    "site_rule",
                    rows.stream().map(Row::json).toList(),
                    () -> table.print(session.out(), Integer.MAX_VALUE));
            if (env.settingsPending()) {
                session.note("the latest change of the settings has not been applied to the host yet");
            }
            if (!env.settings().pageCache()
                    && rows.stream().anyMatch(row -> row.kind().startsWith("uncached"))) {
                session.note("the page cache of " + ref.label() + " is off, so nothing is cached");
            }
            return 0;
        }

        private static List<Row> rows(Rules rules) {
            List<Row> rows = new ArrayList<>();
            rules.redirects().forEach(rule -> rows.add(new Row("redirect", rule.path(), rule.to(), rule.status())));
            rules.deniedPaths().forEach(path -> rows.add(new Row("deny", path, "", 403)));
            rules.headers().forEach(rule -> rows.add(new Row("header", rule.name(), rule.value(), 0)));
            rules.uncachedPaths().forEach(path -> rows.add(new Row("uncached-path", path, "", 0)));
            rules.uncachedCookies().forEach(name -> rows.add(new Row("uncached-cookie", name, "", 0)));
            rules.uncachedParameters().forEach(name -> rows.add(new Row("uncached-parameter", name, "", 0)));
            return rows;
        }
    }

    /**
     * @param kind the flag that removes the rule, without its dashes
     * @param status 0 if the rule does not answer the request
     */
    private record Row(String kind, String name, String value, int status) {
        String describe() {
            return status == 0 ? value : (status + " " + value).strip();
        }

        Doc json() {
            Map<String, Object> members = new LinkedHashMap<>();
            members.put("kind", kind);
            members.put("name", name);
            if (!value.isEmpty()) {
                members.put("value", value);
            }
            if (status != 0) {
                members.put("status", status);
            }
            return new Doc(members);
        }
    }
}
