package dev.vt.control.sites.lifecycle;

import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.sites.env.EnvRules;
import dev.vt.control.sites.env.RulePath;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.job.Jobs;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Adds and removes single rules, which are part of an environment's settings. Thread-safe. */
record RuleEdits(SiteEnvs envs, Jobs jobs, EnvLifecycle lifecycle) {
    record Removal(
            @Doc("The paths of redirects.") @OmitEmpty @Size(max = 200)
            List<@Text(max = 600) String> redirects,

            @OmitEmpty @Size(max = 200) List<@Text(max = 600) String> deniedPaths,

            @Doc("The names of headers.") @OmitEmpty @Size(max = 200)
            List<@Text(max = 100) String> headers,

            @OmitEmpty @Size(max = 200) List<@Text(max = 600) String> uncachedPaths,
            @OmitEmpty @Size(max = 200) List<@Text(max = 100) String> uncachedCookies,
            @OmitEmpty @Size(max = 200) List<@Text(max = 100) String> uncachedParameters) {}

    /** A kind of rule. Two rules whose names have the same key are the same rule. */
    private record Kind<T>(String noun, Function<T, String> name, UnaryOperator<String> key) {
        List<T> with(List<T> rules, List<T> added) {
            Map<String, T> byKey = byKey(rules);
            byKey.putAll(byKey(added));
            return List.copyOf(byKey.values());
        }

        List<T> without(SiteEnv env, List<T> rules, List<String> names) {
            Map<String, T> byKey = byKey(rules);
            for (String removed : names) {
                if (!byKey.containsKey(key.apply(removed))) {
                    throw new ProblemException(Problem.of(
                                    ErrorCode.INVALID_ARGUMENT, env.label() + " has no " + noun + " '" + removed + "'")
                            .withHint("vt sites rules list " + env.label()));
                }
            }
            names.stream().map(key).forEach(byKey::remove);
            return List.copyOf(byKey.values());
        }

        private Map<String, T> byKey(List<T> rules) {
            Map<String, T> byKey = new LinkedHashMap<>();
            rules.forEach(rule -> byKey.put(key.apply(name.apply(rule)), rule));
            return byKey;
        }
    }

    private static final Kind<EnvRules.Redirect> REDIRECT =
            new Kind<>("redirect of", EnvRules.Redirect::path, RulePath::key);
    private static final Kind<String> DENIED_PATH = new Kind<>("denied path", path -> path, RulePath::key);
    private static final Kind<EnvRules.Header> HEADER =
            new Kind<>("header", EnvRules.Header::name, name -> name.toLowerCase(Locale.ROOT));
    private static final Kind<String> PATH = new Kind<>("uncached path", path -> path, RulePath::key);
    private static final Kind<String> COOKIE = new Kind<>("uncached cookie", name -> name, name -> name);
    private static final Kind<String> PARAMETER = new Kind<>("uncached parameter", name -> name, name -> name);

    /** A redirect of the same path, or a header of the same name, is replaced. */
    Reply add(Call call) {
        EnvRules added = RequestReader.read(call.bodyObject(), EnvRules.class);
        return edit(call, env -> {
            EnvRules rules = env.settings().rulesOrNone();
            return new EnvRules(
                    REDIRECT.with(rules.redirects(), added.redirects()),
                    DENIED_PATH.with(rules.deniedPaths(), added.deniedPaths()),
                    HEADER.with(rules.headers(), added.headers()),
                    PATH.with(rules.uncachedPaths(), added.uncachedPaths()),
                    COOKIE.with(rules.uncachedCookies(), added.uncachedCookies()),
                    PARAMETER.with(rules.uncachedParameters(), added.uncachedParameters()));
        });
    }

    Reply remove(Call call) {
        Removal removed = RequestReader.read(call.bodyObject(), Removal.class);
        return edit(call, env -> {
            EnvRules rules = env.settings().rulesOrNone();
            return new EnvRules(
                    REDIRECT.without(env, rules.redirects(), removed.redirects()),
                    DENIED_PATH.without(env, rules.deniedPaths(), removed.deniedPaths()),
                    HEADER.without(env, rules.headers(), removed.headers()),
                    PATH.without(env, rules.uncachedPaths(), removed.uncachedPaths()),
                    COOKIE.without(env, rules.uncachedCookies(), removed.uncachedCookies()),
                    PARAMETER.without(env, rules.uncachedParameters(), removed.uncachedParameters()));
        });
    }

    private Reply edit(Call call, Function<SiteEnv, EnvRules> wanted) {
        return jobs.submit(call, draft -> {
            SiteEnv env = envs.require(call);
            return lifecycle.configure(draft, env, env.settings().withRules(wanted.apply(env)));
        });
    }
}
