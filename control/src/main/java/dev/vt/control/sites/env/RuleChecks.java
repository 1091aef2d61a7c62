package dev.vt.control.sites.env;

import static java.util.stream.Collectors.joining;

import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.sites.env.EnvRules.Header;
import dev.vt.control.sites.env.EnvRules.Redirect;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Refuses rules that would break a site or have no effect. Pure. The host checks their syntax again. */
public final class RuleChecks {
    private static final int MAX_REDIRECTS = 200;
    private static final int MAX_OF_OTHER_KINDS = 50;
    private static final int MAX_TARGET_BYTES = 500;

    /** The settings are stored in one event. */
    private static final int MAX_BYTES = 32 << 10;

    private static final Pattern TARGET =
            Pattern.compile("(https?://(?<host>[A-Za-z0-9.-]+)(:[0-9]{1,5})?(?=[/?#]|$)|/(?!/))[^ ]*");
    private static final Pattern RESERVED_PATH =
            Pattern.compile("(?i)/(\\.well-known/acme-challenge|vt-login|\\.vt-htaccess)(/.*)?");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.-]+\\*?");
    private static final Pattern HEADER_NAME = Pattern.compile("[A-Za-z][A-Za-z0-9-]{0,43}");
    private static final Pattern RESPONSE_HEADER = Pattern.compile(
            "(?i)content-(length|type|encoding|range|disposition)|transfer-encoding|connection|keep-alive|upgrade|trailer"
                    + "|te|location|refresh|status|date|server|etag|last-modified|accept-ranges|set-cookie"
                    + "|www-authenticate|retry-after|x-accel-.*|x-vt-.*");
    private static final Pattern CACHE_HEADER =
            Pattern.compile("(?i)(.*-)?cache-control|surrogate-control|expires|age|vary|x-cache");

    private final String label;
    private final Set<String> hostnames;

    /** @param hostnames the environment's own */
    public RuleChecks(String label, Set<String> hostnames) {
        this.label = label;
        this.hostnames = Set.copyOf(hostnames);
    }

    /** @throws ProblemException {@code invalid_argument} for the first rule that is not valid, or {@code quota_exceeded} */
    public void check(EnvRules rules) {
        list("redirects", rules.redirects(), MAX_REDIRECTS, redirect -> RulePath.key(redirect.path()));
        list("denied paths", rules.deniedPaths(), MAX_OF_OTHER_KINDS, RulePath::key);
        list(
                "headers",
                rules.headers(),
                MAX_OF_OTHER_KINDS,
                header -> header.name().toLowerCase(Locale.ROOT));
        list("uncached paths", rules.uncachedPaths(), MAX_OF_OTHER_KINDS, RulePath::key);
        list("uncached cookies", rules.uncachedCookies(), MAX_OF_OTHER_KINDS, name -> name);
        list("uncached parameters", rules.uncachedParameters(), MAX_OF_OTHER_KINDS, name -> name);
        if (RecordJson.write(rules).toString().getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw tooMany((MAX_BYTES >> 10) + " KiB of rules");
        }
        rules.redirects().forEach(this::redirect);
        rules.deniedPaths().forEach(this::deniedPath);
        rules.headers().forEach(RuleChecks::header);
        rules.uncachedPaths().forEach(RuleChecks::path);
        rules.uncachedCookies().forEach(RuleChecks::name);
        rules.uncachedParameters().forEach(RuleChecks::name);
        new RedirectChains(rules.redirects()).endless().ifPresent(this::refuseLoop);
    }

    private <T> void list(String kind, List<T> rules, int max, Function<T, String> key) {
        if (rules.size() > max) {
            throw tooMany(max + " " + kind);
        }
        Set<String> seen = new HashSet<>();
        for (T rule : rules) {
            require(seen.add(key.apply(rule)), "the " + kind + " have '" + key.apply(rule) + "' twice", "remove one");
        }
    }

    private void redirect(Redirect redirect) {
        String from = redirect.path();
        String to = redirect.to();
        path(from);
        notReserved(from);
        Matcher target = TARGET.matcher(to);
        require(
                target.matches(),
                "the target '" + to + "' is neither a path nor an HTTP URL",
                "write it like /new or https://example.com/new, with %20 for a space");
        require(
                !from.replaceFirst("/\\*$", "").contains("*")
                        && !(from.endsWith("/*") ? to.replaceFirst("/\\*$", "") : to).contains("*"),
                "a redirect may have * only as the last segment of its path, and then of its target",
                "write it like --redirect '/old/*' --to '/new/*'");
        require(
                to.getBytes(StandardCharsets.UTF_8).length <= MAX_TARGET_BYTES,
                "the target of " + from + " is longer than " + MAX_TARGET_BYTES + " bytes",
                "use a shorter URL");
        String host = target.group("host");
        require(
                host == null || !hostnames.contains(host.toLowerCase(Locale.ROOT)),
                "the target '" + to + "' is on " + label + " itself",
                "give only its path, so that the rule also works on copies and after a change of domain");
        require(
                Set.of(301, 302, 307, 308).contains(redirect.status()),
                redirect.status() + " is not the status of a redirect",
                "use 301, 302, 307 or 308");
    }

    private void refuseLoop(List<Redirect> chain) {
        String rules = chain.stream()
                .map(redirect -> redirect.path() + " to " + redirect.to())
                .collect(joining(", "));
        String cause = chain.size() > RedirectChains.MAX_REDIRECTS
                ? "a visitor would follow more than " + RedirectChains.MAX_REDIRECTS + " redirects: "
                : "the redirects would form a loop: ";
        throw invalid(cause + rules, "change a target, or remove one of them; see vt sites rules list " + label);
    }

    private void deniedPath(String path) {
        path(path);
        notReserved(path);
        require(
                !RulePath.covers(path, "/") && !RulePath.covers(path, "/index.php"),
                "denying '" + path + "' would refuse every page of WordPress",
                "name a narrower path, or ask for a password: vt sites configure " + label + " --basic-auth on --wait");
    }

    private static void path(String path) {
        require(
                RulePath.isNormalized(path),
                "'" + path + "' is not a valid path",
                "start it with /, and omit the hostname, the query string, double slashes and dot segments");
        require(
                RulePath.decode(path).length() <= RulePath.MAX_BYTES,
                "'" + path + "' is longer than " + RulePath.MAX_BYTES + " bytes",
                "shorten it with *");
        require(
                path.indexOf('*') == path.lastIndexOf('*'),
                "'" + path + "' has more than one *",
                "add a rule for each case");
    }

    private static void notReserved(String path) {
        require(
                !RESERVED_PATH.matcher(RulePath.decode(path)).matches(),
                "'" + path + "' is reserved: vt needs it for certificates, login links or .htaccess files",
                "choose another path");
    }

    private static void header(Header header) {
        String name = header.name();
        require(
                HEADER_NAME.matcher(name).matches(),
                "'" + name + "' is not a valid header name",
                "use up to 44 letters, digits and dashes, as in X-Frame-Options");
        require(
                !RESPONSE_HEADER.matcher(name).matches(),
                "a rule cannot set " + name + ", because one value for all responses would break them",
                "set it in PHP, for the responses that need it");
        require(
                !CACHE_HEADER.matcher(name).matches(),
                "a rule cannot set " + name + ", because caches could then store private pages",
                "set it in PHP, for the responses that need it");
        require(
                !header.value().isBlank() && header.value().matches("[ -#%-~]+"),
                "the value of " + name + " must be printable ASCII without a dollar sign, and not empty",
                "variables are not supported; in a URL, write %24 for a dollar sign");
    }

    private static void name(String name) {
        require(
                NAME.matcher(name).matches(),
                "'" + name + "' is not the name of a cookie or parameter",
                "give the name without a value, such as currency or wp_member_*");
    }

    private ProblemException tooMany(String limit) {
        return new ProblemException(Problem.of(ErrorCode.QUOTA_EXCEEDED, "an environment may have " + limit)
                .withHint("combine rules with *, or remove some; see vt sites rules list " + label));
    }

    private static void require(boolean holds, String message, String fix) {
        if (!holds) {
            throw invalid(message, fix);
        }
    }

    private static ProblemException invalid(String message, String fix) {
        return new ProblemException(
                Problem.of(ErrorCode.INVALID_ARGUMENT, message).withHint(fix));
    }
}
