package dev.vt.cli.launch.convert;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Points the other services at the managed database that replaces a {@link PostgresService}, and reports what it cannot change. */
final class ComposeDatabase {
    private static final String DATABASE = "app";
    private static final Pattern URL = Pattern.compile(
            "(?<scheme>[a-z][\\w+:]*)://(?:(?<user>[^:@/]*)(?<password>:.*)?@)?(?<host>[\\w.-]+)(?::[0-9]+)?(?:/(?<database>[^?]*))?(?<query>\\?.*)?");
    private static final Pattern ABOUT_DATABASE = Pattern.compile("DB|DATABASE|DATASOURCE|PG|POSTGRES|(?<!MY)SQL");

    private final PostgresService replaced;
    private final Section service;
    private final String host;
    private final Conversion out;
    private final String user;
    private final String database;
    /** Matches the names of the service. */
    private final String oldHost;
    /** Finds one of those names where it can only be a hostname. */
    private final Pattern address;

    /**
     * @param variables those of the replaced service
     * @param host the hostname of the managed database
     */
    ComposeDatabase(
            PostgresService replaced, Section service, Map<String, String> variables, String host, Conversion out) {
        this.replaced = replaced;
        this.service = service;
        this.host = host;
        this.out = out;
        this.user = variables.getOrDefault("POSTGRES_USER", "postgres");
        this.database = variables.getOrDefault("POSTGRES_DB", user);
        this.oldHost = Stream.of(replaced.name(), service.peek("container_name"), service.peek("hostname"))
                .filter(Objects::nonNull)
                .map(name -> Pattern.quote(String.valueOf(name)))
                .collect(Collectors.joining("|", "(?:", ")"));
        this.address = Pattern.compile("(?i)(?:@|//|-h[\", ]*|(?:host|server)\\W{1,4})" + oldHost
                + "(?![\\w.-]|:[^@\\s]*@)" + "|(?<![\\w.-])" + oldHost + "\\W{1,4}5432");
        out.secrets.reserve(PostgresService.URL_SECRET);
    }

    /** Leaves the service out, and reports those of its settings that the managed database lacks. */
    void replaceService() {
        service.useAll();
        String path = "services." + replaced.name();
        out.skip(path, "a managed database replaces it and starts empty; to copy data, see vt postgres import --help");
        if (replaced.image() == null) {
            out.skip(
                    path + ".image",
                    "the cluster's default runs instead, because managed PostgreSQL needs version 15 or newer");
        }
        if (service.peek("command") != null) {
            out.skip(path + ".command", "its settings do not apply; set them with ALTER SYSTEM as the superuser");
        }
        if (String.valueOf(service.peek("volumes")).contains("/docker-entrypoint-initdb.d")) {
            out.skip(
                    path + ".volumes",
                    "the scripts in /docker-entrypoint-initdb.d do not run; run their SQL yourself, before the first deploy");
        }
    }

    /**
     * The changes to the variables of one service.
     *
     * @param urls the variables that receive the URL of the attachment
     * @param values new values by variable
     */
    record Changes(List<String> urls, Map<String, String> values) {
        static final Changes NONE = new Changes(List.of(), Map.of());
    }

    /** @param variables those of the client whose values are known */
    Changes redirect(Section client, Map<String, String> variables) {
        List<String> urls = new ArrayList<>();
        Map<String, String> values = new HashMap<>();
        List<String> manual = new ArrayList<>();
        variables.forEach((name, value) -> {
            Matcher url = URL.matcher(value);
            if (url.matches() && url.group("host").matches(oldHost)) {
                if (!isOwnDatabase(url) || query(url).contains("user=")) {
                    manual.add(name);
                } else if (url.group("scheme").matches("postgres(?:ql)?")
                        && query(url).matches("(?:[?&](?:sslmode=\\w+|schema=public))*")) {
                    urls.add(name);
                } else {
                    values.put(name, withOwnRole(url));
                }
            } else if (value.matches(oldHost + "(?::[0-9]+)?")
                    && name.matches("(?i).*(?:HOST|SERVER|ADDR|ENDPOINT|SEEDS).*")) {
                values.put(name, value.contains(":") ? host + ":5432" : host);
            } else if (address.matcher(value).find()) {
                manual.add(name);
            }
        });
        manual.forEach(
                name -> requireChange(client.path("environment") + "." + name, "it still names " + replaced.name()));
        if (!values.isEmpty()) {
            redirectLogin(client, variables, values);
        }
        boolean depends = client.peek("depends_on") instanceof Map<?, ?> all && all.containsKey(replaced.name());
        if (depends && urls.isEmpty() && values.isEmpty() && manual.isEmpty()) {
            if (!variables.containsKey(PostgresService.URL_SECRET)) {
                urls.add(PostgresService.URL_SECRET);
            }
            out.skip(
                    client.path("depends_on"),
                    "no variable names " + replaced.name() + ", so make sure that the process connects with the secret "
                            + PostgresService.URL_SECRET);
        }
        return new Changes(urls, values);
    }

    /** Changes the user and the database name of a client that has them in variables of their own. */
    private void redirectLogin(Section client, Map<String, String> variables, Map<String, String> values) {
        out.needsDatabaseRole = true;
        variables.forEach((name, value) -> {
            String upper = name.toUpperCase(Locale.ROOT);
            if (!ABOUT_DATABASE.matcher(upper).find()) {
                return;
            }
            if (upper.matches(".*USER(?:_?NAME)?") && value.equals(user)) {
                values.putIfAbsent(name, PostgresService.ROLE);
            } else if (upper.matches(".+(?:NAME|DB|DATABASE)") && value.equals(database)) {
                values.putIfAbsent(name, DATABASE);
            }
        });
        if (!contains(values, "(?:.*//)?" + PostgresService.ROLE + "(?:[:@].*)?")
                || !contains(values, "(?:.*/)?" + DATABASE + "(?:\\?.*)?")) {
            requireChange(
                    client.path("environment"),
                    "the host was changed, but no variable has the user or the database name");
        }
    }

    private static boolean contains(Map<String, String> values, String pattern) {
        return values.values().stream().anyMatch(value -> value.matches(pattern));
    }

    /** Reports the commands and files of a converted process that connect to the replaced service. */
    void reportOtherUses(String path, ProcessDraft process) {
        if (Stream.concat(Stream.of(process.settings, process.health), process.files.stream())
                        .anyMatch(table -> address.matcher(table.render("")).find())
                || process.substituted.values().stream()
                        .anyMatch(value -> address.matcher(value).find())) {
            requireChange(path, "a command or a file in vt.toml still names " + replaced.name());
        }
    }

    private void requireChange(String path, String problem) {
        out.needsDatabaseRole = true;
        out.skip(
                path,
                problem + "; use the host " + host + ", the user " + PostgresService.ROLE + " and the database "
                        + DATABASE);
    }

    /** Clients of different databases must not silently share the managed one. */
    private boolean isOwnDatabase(Matcher url) {
        return List.of("", database).contains(Objects.toString(url.group("database"), ""));
    }

    private String withOwnRole(Matcher url) {
        String login = url.group("user") == null
                ? ""
                : PostgresService.ROLE + Objects.toString(url.group("password"), "") + "@";
        return url.group("scheme") + "://" + login + host + ":5432/" + DATABASE + query(url);
    }

    private static String query(Matcher url) {
        return Objects.toString(url.group("query"), "");
    }
}
