package dev.vt.control.apps.registry;

import dev.vt.control.framework.http.Authenticator;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.iam.org.Orgs;
import dev.vt.images.registry.RegistryAccess;
import dev.vt.images.registry.RegistryAuth;
import dev.vt.images.registry.RegistryException;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.PreviewRepository;
import dev.vt.kernel.ProblemException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Authenticates registry clients by API token or pull token. Thread-safe. */
final class PlatformRegistryAuth implements RegistryAuth {
    private final Authenticator authenticator;
    private final Orgs orgs;
    private final PullTokens pullTokens;
    private final Repositories repositories;
    private final RepositoryLocations locations;
    private final BooleanSupplier stale;

    /** @param stale whether this server may be too far behind the leader to know of a revoked token */
    PlatformRegistryAuth(
            Authenticator authenticator,
            Orgs orgs,
            PullTokens pullTokens,
            Repositories repositories,
            RepositoryLocations locations,
            BooleanSupplier stale) {
        this.authenticator = authenticator;
        this.orgs = orgs;
        this.pullTokens = pullTokens;
        this.repositories = repositories;
        this.locations = locations;
        this.stale = stale;
    }

    @Override
    public Optional<RegistryAccess> authenticate(byte[] token) {
        String text = new String(token, StandardCharsets.ISO_8859_1);
        Optional<String> pullable = pullTokens.repository(text);
        if (pullable.isPresent()) {
            return Optional.of(new PullOnly(pullable.get()));
        }
        if (stale.getAsBoolean()) {
            throw new RegistryException(
                    RegistryException.Code.UNAVAILABLE, "this server has lost contact with the leader; try again");
        }
        try {
            return Optional.of(accessOf(authenticator.authenticate(text)));
        } catch (ProblemException refused) {
            if (refused.problem().code() == ErrorCode.UNAVAILABLE) {
                throw new RegistryException(
                        RegistryException.Code.UNAVAILABLE, refused.problem().detail());
            }
            return Optional.empty();
        }
    }

    private RegistryAccess accessOf(Caller caller) {
        Map<String, String> orgByName = orgs.memberships(caller).stream()
                .collect(Collectors.toMap(Orgs.Membership::orgName, Orgs.Membership::orgId, (a, b) -> a));
        return new Member(caller, orgByName, repositories, locations);
    }

    /**
     * The access of a node, or of a server that resolves a reference. It does not depend on the repository's current
     * owner.
     */
    private record PullOnly(String only) implements RegistryAccess {
        @Override
        public boolean allows(String repository, Action action) {
            return action == Action.PULL && repository.equals(only);
        }

        @Override
        public Author author() {
            throw new IllegalStateException("a pull token cannot write");
        }

        @Override
        public boolean pullsDeleted() {
            return true;
        }
    }

    private record Member(
            Caller caller, Map<String, String> orgByName, Repositories repositories, RepositoryLocations locations)
            implements RegistryAccess {
        @Override
        public boolean allows(String repository, Action action) {
            String named = orgByName.get(repository.substring(0, Math.max(0, repository.indexOf('/'))));
            // A repository stays with its org through a rename. The next org with that name does not inherit it.
            String orgId = repositories.owner(repository).orElse(named);
            String scope = action != Action.DELETE && PreviewRepository.matches(repository)
                    ? "previews:write"
                    : switch (action) {
                        case PULL -> "releases:read";
                        case PUSH, DELETE -> "releases:write";
                    };
            return orgId != null
                    && orgByName.containsValue(orgId)
                    && caller.may(scope, locations.of(orgId, repository))
                    // A member of both orgs would write to another one than the path names.
                    && (action == Action.PULL || named == null || named.equals(orgId));
        }

        @Override
        public Author author() {
            return new Author(caller.actor().type(), caller.actor().id());
        }

        @Override
        public boolean pullsDeleted() {
            return false;
        }
    }
}
