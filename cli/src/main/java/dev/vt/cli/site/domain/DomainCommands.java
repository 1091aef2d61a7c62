package dev.vt.cli.site.domain;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import dev.vt.cli.site.SiteEnvRef;
import dev.vt.cli.site.job.JobWait;
import java.net.IDN;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code vt sites domains}. */
final class DomainCommands {
    private DomainCommands() {}

    private static String path(Session session, Doc domain) {
        return session.target().orgPath() + "/site-domains/" + domain.str("id");
    }

    private static List<Doc> domainsOf(Session session, SiteEnvRef env) {
        return session.api()
                .list(
                        ApiClient.path(session.target().orgPath() + "/site-domains", "site_env_id", env.id()),
                        "listing the domains of " + env.label());
    }

    private static Doc reread(Session session, Doc domain) {
        return session.api().get(path(session, domain), "reading " + domain.str("hostname"));
    }

    private static String records(Doc status) {
        return status.list("records").stream()
                .map(record -> record.str("name") + " " + record.str("type") + " " + record.str("value"))
                .collect(Collectors.joining(", "));
    }

    /** Returns what is wrong with a domain, and what the user must do about it. */
    private static List<String> warnings(Doc domain) {
        Doc status = domain.get("status");
        List<String> lines =
                new ArrayList<>(status.get("problem").text().stream().toList());
        if (status.str("dns").equals("wrong")) {
            lines.add("set these DNS records, and vt continues automatically: " + records(status));
        }
        return lines;
    }

    private static String statusLine(Doc domain) {
        return "DNS is " + domain.get("status").str("dns") + ", TLS is "
                + domain.get("status").str("tls");
    }

    /** A command on an environment and one hostname. */
    @SuppressWarnings("NullAway.Init")
    abstract static class OnDomain extends VtCommand {
        @Parameters(index = "0", paramLabel = SiteEnvRef.LABEL, description = SiteEnvRef.DESCRIPTION)
        String name;

        @Parameters(index = "1", paramLabel = "HOSTNAME", description = "The domain, such as shop.example.com")
        String hostname;

        @Mixin
        JobWait wait;

        final Doc find(Session session, SiteEnvRef env) {
            String wanted = hostname.replaceFirst("\\.$", "");
            return domainsOf(session, env).stream()
                    .filter(domain -> Stream.of(domain.str("hostname"), IDN.toUnicode(domain.str("hostname")))
                            .anyMatch(wanted::equalsIgnoreCase))
                    .findFirst()
                    .orElseThrow(() -> new CliException(CliError.of(
                            "not_found",
                            4,
                            "not_found",
                            env.label() + " has no domain '" + hostname + "'",
                            "vt sites domains list " + env.label())));
        }

        static Receipt.Next list(SiteEnvRef env) {
            return new Receipt.Next("list", "vt sites domains list " + env.label());
        }
    }

    @Command(
            name = "add",
            description = "Add a domain; it stays pending until its DNS leads to the host, and then gets a certificate")
    static final class Add extends OnDomain {
        @Option(names = "--primary", description = "Make it the primary domain as soon as it is ready")
        private boolean primary;

        @Option(names = "--no-tls", description = "Serve it over HTTP only")
        private boolean noTls;

        @Override
        protected int run(Session session) {
            SiteEnvRef env = SiteEnvRef.resolve(session, name);
            String activity = "adding " + hostname + " to " + env.label();
            Doc response = session.change(
                    "POST",
                    env.path() + "/domains",
                    Map.of("hostname", hostname, "primary", primary, "disable_tls", noTls),
                    activity);
            return wait.finish(session, response, activity, job -> {
                Doc domain = reread(session, response.get("resource"));
                String done = "added " + domain.str("hostname") + " to " + env.label() + "; " + statusLine(domain);
                return JobWait.receipt(session, JobWait.withResource(response, domain), done, list(env))
                        .withUrls(List.of(new Receipt.Url(job.get("result").str("url"), "")))
                        .withWarnings(warnings(domain));
            });
        }
    }

    @Command(
            name = "check",
            description = "Check DNS and request the certificate immediately; with --wait, fails if DNS is wrong")
    static final class Check extends OnDomain {
        @Override
        protected int run(Session session) {
            SiteEnvRef env = SiteEnvRef.resolve(session, name);
            Doc before = find(session, env);
            String activity = "checking " + hostname;
            Doc response = session.change("POST", path(session, before) + "/check", null, activity);
            return wait.finish(session, response, activity, job -> {
                Doc domain = reread(session, before);
                Doc status = domain.get("status");
                if (status.str("dns").equals("wrong")) {
                    throw new CliException(CliError.of(
                                    "failed",
                                    Outcome.FAILED.exitCode(),
                                    "dns_wrong",
                                    status.str("problem"),
                                    "set the DNS records: " + records(status))
                            .during(activity)
                            .withDetails(domain));
                }
                return JobWait.receipt(
                                session,
                                JobWait.withResource(response, job),
                                "checked " + hostname + "; " + statusLine(domain),
                                list(env))
                        .withWarnings(warnings(domain));
            });
        }
    }

    @Command(
            name = "primary",
            description =
                    "Make a domain the site's address: rewrite the URLs in the database and redirect the other hostnames")
    static final class Primary extends OnDomain {
        @Override
        protected int run(Session session) {
            SiteEnvRef env = SiteEnvRef.resolve(session, name);
            String activity = "making " + hostname + " the primary domain of " + env.label();
            Doc response = session.change("POST", path(session, find(session, env)) + "/primary", null, activity);
            return wait.finish(
                    session,
                    response,
                    activity,
                    job -> JobWait.receipt(
                            session,
                            JobWait.withResource(response, job),
                            "moved " + env.label() + " to " + job.get("result").str("url"),
                            list(env)));
        }
    }

    @Command(name = "remove", description = "Stop serving a domain and delete its certificate")
    static final class Remove extends OnDomain {
        @Override
        protected int run(Session session) {
            SiteEnvRef env = SiteEnvRef.resolve(session, name);
            Doc domain = find(session, env);
            if (domain.str("hostname").equals(env.env().str("primary_domain"))) {
                Confirm.byTyping(session, domain.str("hostname"), "remove the primary domain of " + env.label());
            }
            String activity = "removing " + hostname + " from " + env.label();
            Doc response = session.change("DELETE", path(session, domain), null, activity);
            return wait.finish(session, response, activity, "removed " + hostname + " from " + env.label(), list(env));
        }
    }

    @Command(name = "list", description = "List the domains of an environment with their DNS and certificate status")
    @SuppressWarnings("NullAway.Init")
    static final class ListDomains extends VtCommand {
        @Parameters(paramLabel = SiteEnvRef.LABEL, description = SiteEnvRef.DESCRIPTION)
        private String name;

        @Override
        protected int run(Session session) {
            SiteEnvRef env = SiteEnvRef.resolve(session, name);
            List<Doc> domains = domainsOf(session, env);
            session.printList("site_domains", domains, () -> printTable(session, env, domains));
            return 0;
        }

        private static void printTable(Session session, SiteEnvRef env, List<Doc> domains) {
            Table table = new Table("HOSTNAME", "ROLE", "DNS", "TLS", "EXPIRES", "ISSUER");
            for (Doc domain : domains) {
                Doc status = domain.get("status");
                Doc certificate = status.get("certificate");
                boolean primary = domain.str("hostname").equals(env.env().str("primary_domain"));
                String role =
                        primary ? "primary" : domain.flag("primary_requested") ? "primary when ready" : "redirect";
                table.row(
                        domain.str("hostname"),
                        role,
                        status.str("dns"),
                        status.str("tls"),
                        certificate.get("expires_at").text().map(Text::time).orElse(""),
                        certificate.str("issuer"));
            }
            table.print(session.out(), session.width());
            domains.forEach(domain ->
                    warnings(domain).forEach(line -> session.note(Text.safe(domain.str("hostname") + ": " + line))));
            if (domains.isEmpty()) {
                session.note(env.label() + " has no domain, and is served at "
                        + env.env().str("url"));
            }
        }
    }
}
