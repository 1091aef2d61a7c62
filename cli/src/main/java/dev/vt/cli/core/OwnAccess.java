package dev.vt.cli.core;

import dev.vt.cli.error.CliException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The permissions of the signed-in user, from {@code /v1/auth/whoami}. */
public record OwnAccess(List<Org> orgs) {
    /** @param scopes those that apply to the whole org */
    public record Org(String name, String role, List<String> scopes, List<Grant> grants) {}

    public record Grant(String role, String resource, String resourcePath, List<String> scopes) {}

    /** Reads a detail that a command can do without. Returns empty if the user may not see it. */
    public static <T> Optional<T> ifVisible(Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (CliException e) {
            if (Set.of("insufficient_scope", "not_found").contains(e.error().code())) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
