package dev.vt.control.sites.env;

import dev.vt.control.sites.env.EnvRules.Redirect;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Follows redirects as a browser would, to find loops. Pure. */
final class RedirectChains {
    static final int MAX_REDIRECTS = 10;

    /** Stands for the rest of a path that no other rule names. A valid path cannot contain it. */
    private static final String ANY = "?";

    private record Rule(Redirect redirect, String prefix, boolean wildcard) {
        static Rule of(Redirect redirect) {
            boolean wildcard = redirect.path().endsWith("/*");
            return new Rule(redirect, RulePath.key(redirect.path().replaceFirst("\\*$", "")), wildcard);
        }

        boolean matches(String path) {
            return path.equals(prefix) || (wildcard ? path.startsWith(prefix + "/") : path.equals(prefix + "/"));
        }

        /** Empty if the redirect leaves the site. */
        Optional<String> target(String path) {
            if (!redirect.to().startsWith("/")) {
                return Optional.empty();
            }
            String to = RulePath.decode(redirect.to().split("[?#]", 2)[0]);
            return Optional.of(to.replace("*", path.substring(Math.min(path.length(), prefix.length() + 1))));
        }
    }

    private final List<Rule> rules;

    RedirectChains(List<Redirect> redirects) {
        this.rules = redirects.stream()
                .map(Rule::of)
                .sorted(Comparator.comparing(Rule::wildcard)
                        .thenComparingInt(rule -> -rule.prefix().length()))
                .toList();
    }

    /** Returns the distinct rules of a chain that has not ended after {@link #MAX_REDIRECTS}. */
    Optional<List<Redirect>> endless() {
        return rules.stream()
                .map(rule -> follow(rule.wildcard() ? rule.prefix() + "/" + ANY : rule.prefix()))
                .filter(chain -> chain.size() > MAX_REDIRECTS)
                .findFirst()
                .map(chain -> chain.stream().distinct().toList());
    }

    private List<Redirect> follow(String start) {
        List<Redirect> chain = new ArrayList<>();
        Optional<String> next = Optional.of(start);
        while (next.isPresent() && chain.size() <= MAX_REDIRECTS) {
            String path = next.get();
            Optional<Rule> matched =
                    rules.stream().filter(rule -> rule.matches(path)).findFirst();
            matched.ifPresent(rule -> chain.add(rule.redirect()));
            next = matched.flatMap(rule -> rule.target(path));
        }
        return chain;
    }
}
