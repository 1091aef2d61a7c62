package dev.vt.control.iam;

import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Gate;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.AuditFeature;
import dev.vt.control.iam.audit.DenyAudits;
import dev.vt.control.iam.audit.ReadAudits;
import dev.vt.control.iam.auth.Authorizer;
import dev.vt.control.iam.auth.CallerCache;
import dev.vt.control.iam.auth.CredentialChanges;
import dev.vt.control.iam.auth.CredentialRetention;
import dev.vt.control.iam.auth.Gatekeeper;
import dev.vt.control.iam.auth.LastUses;
import dev.vt.control.iam.auth.Owners;
import dev.vt.control.iam.auth.PasswordHash;
import dev.vt.control.iam.auth.RateLimiter;
import dev.vt.control.iam.auth.ResourceDirectory;
import dev.vt.control.iam.auth.RoleChanges;
import dev.vt.control.iam.auth.TokenAuthenticator;
import dev.vt.control.iam.bootstrap.BootstrapCode;
import dev.vt.control.iam.bootstrap.BootstrapFeature;
import dev.vt.control.iam.bootstrap.PasswordReset;
import dev.vt.control.iam.bootstrap.Recovery;
import dev.vt.control.iam.bootstrap.RecoveryAudit;
import dev.vt.control.iam.devicelogin.DeviceFeature;
import dev.vt.control.iam.grant.GrantFeature;
import dev.vt.control.iam.grant.Grants;
import dev.vt.control.iam.groupmapping.GroupMappingFeature;
import dev.vt.control.iam.groupmapping.GroupMappings;
import dev.vt.control.iam.member.MemberFeature;
import dev.vt.control.iam.member.Members;
import dev.vt.control.iam.org.OrgFeature;
import dev.vt.control.iam.org.Orgs;
import dev.vt.control.iam.orgpolicy.OrgPolicies;
import dev.vt.control.iam.orgpolicy.OrgPolicyFeature;
import dev.vt.control.iam.orgpolicy.UserViolations;
import dev.vt.control.iam.orgpolicy.Violation;
import dev.vt.control.iam.principal.CiIssuers;
import dev.vt.control.iam.principal.PrincipalFeature;
import dev.vt.control.iam.principal.TrustRuleFeature;
import dev.vt.control.iam.quota.QuotaFeature;
import dev.vt.control.iam.review.AccessReports;
import dev.vt.control.iam.review.ReviewFeature;
import dev.vt.control.iam.role.RoleFeature;
import dev.vt.control.iam.session.AuthWrites;
import dev.vt.control.iam.session.Authenticators;
import dev.vt.control.iam.session.Passwords;
import dev.vt.control.iam.session.SessionFeature;
import dev.vt.control.iam.session.Sessions;
import dev.vt.control.iam.session.SignIns;
import dev.vt.control.iam.signinlink.SignInLinkFeature;
import dev.vt.control.iam.signinlink.SignInLinks;
import dev.vt.control.iam.sso.IdentityRecheck;
import dev.vt.control.iam.sso.SignInMethods;
import dev.vt.control.iam.sso.SsoIdentities;
import dev.vt.control.iam.sso.SsoIdentityFeature;
import dev.vt.control.iam.sso.SsoSignInFeature;
import dev.vt.control.iam.sso.SsoSignIns;
import dev.vt.control.iam.ssoprovider.SsoProviderFeature;
import dev.vt.control.iam.ssoprovider.SsoProviders;
import dev.vt.control.iam.token.TokenFeature;
import dev.vt.control.iam.token.Tokens;
import dev.vt.control.iam.user.Invitations;
import dev.vt.control.iam.user.UserFeature;
import dev.vt.control.iam.user.Users;
import dev.vt.eventlog.EventReader;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Wires the identity and access domain. */
public final class IamDomain {
    /**
     * The settings of the domain.
     *
     * @param dataDir holds the bootstrap and recovery codes
     * @param tls whether the API is served over TLS, so that cookies can be marked secure
     */
    public record Options(
            Path dataDir,
            String serverId,
            KeyWrapper keys,
            PasswordHash.Cost passwordCost,
            Supplier<RateLimiter.Limits> limits,
            Supplier<CiIssuers> ciIssuers,
            CredentialRetention retention,
            boolean tls) {}

    public final Users users;
    public final Orgs orgs;
    public final Grants grants;
    public final ResourceDirectory directory;
    public final LastUses lastUses;
    public final BootstrapCode bootstrapCode;
    public final DenyAudits denials;
    public final ReadAudits readAudits;
    public final TokenAuthenticator authenticator;
    public final OrgPolicies policies;

    private final ServerContext context;
    private final Options options;
    private final Members members;
    private final AuthWrites authWrites;
    private final Sessions sessions;
    private final RateLimiter limiter;
    private final Tokens tokens;
    private final Passwords passwords;
    private final Authenticators authenticators;
    private final SsoProviders providers;
    private final GroupMappings mappings;
    private final SsoIdentities identities;
    private final SignInMethods methods;

    public IamDomain(ServerContext context, ResourceDirectory directory, Options options) {
        this.context = context;
        this.options = options;
        this.users = new Users(context.state());
        this.members = new Members(context.state());
        this.orgs = new Orgs(context.state(), members);
        this.directory = directory;
        this.grants = new Grants(context.state(), directory);
        this.lastUses = new LastUses(context);
        this.bootstrapCode = new BootstrapCode(options.dataDir(), context.clock(), context.random());
        this.denials = new DenyAudits(context.system(), context.clock());
        this.readAudits = new ReadAudits(context.system());
        this.tokens = new Tokens(context.state(), context.random(), options.retention());
        this.passwords = new Passwords(context.state(), options.passwordCost(), context.random());
        this.authenticators = new Authenticators(context.state(), options.keys(), context.random());
        this.providers = new SsoProviders(context, options.keys());
        this.mappings = new GroupMappings(context.state(), grants);
        this.identities = new SsoIdentities(context, options.keys(), mappings);
        this.methods = new SignInMethods(identities, passwords, authenticators);
        this.policies = new OrgPolicies(context, identities, methods);
        this.authenticator = new TokenAuthenticator(context.state(), context.clock(), Grants::heldBy, policies);
        this.authWrites = new AuthWrites(context.system(), context.leadership());
        this.sessions =
                new Sessions(context.state(), authWrites, context.clock(), context.random(), options.retention());
        this.limiter = new RateLimiter(context.clock());
    }

    /** @param deploys finds what violates the rules about deploys */
    public Feature policyFeature(Violation.Source deploys) {
        return new OrgPolicyFeature(
                context.mutations(),
                policies,
                tokens,
                List.of(new UserViolations(policies, members, grants, users, tokens, context.clock()), deploys));
    }

    /** Creates the gate that authenticates and authorizes every API call. */
    public Gate gate(CredentialChanges changes, Consumer<Call> managed) {
        return new Gatekeeper(
                new CallerCache(authenticator, changes, context.clock()),
                new Authorizer(new Owners(context.state()), directory, lastUses, managed),
                limiter,
                options.limits(),
                denials,
                sessions,
                context.clock(),
                options.tls());
    }

    /** @param events the log, from which the audit trail is exported */
    public List<Feature> features(EventReader events) {
        StateReader state = context.state();
        Mutations mutations = context.mutations();
        Clock clock = context.clock();
        SecureRandom random = context.random();
        RoleChanges roles = (draft, userId) -> tokens.endSessions(draft, userId, "", "role changed");
        Invitations invitations = new Invitations(state, clock, random, options.retention());
        SignIns signIns = new SignIns(
                users,
                passwords,
                authenticators,
                sessions,
                tokens,
                authWrites,
                denials,
                userId -> identities.ofUser(userId).isPresent(),
                clock);
        SsoSignIns ssoSignIns = new SsoSignIns(
                identities, mappings, users, invitations, authenticators, sessions, tokens, authWrites, context.ids());
        IdentityRecheck recheck = new IdentityRecheck(context, providers, identities, mappings, tokens);
        Recovery recovery = new Recovery(
                mutations,
                users,
                tokens,
                passwords,
                authenticators,
                denials,
                new RecoveryAudit(state, context.system(), options.dataDir(), clock, options.serverId()),
                context.ids());
        return List.of(
                new UserFeature(mutations, state, users, invitations, roles),
                new OrgFeature(mutations, state, orgs, users),
                new MemberFeature(mutations, state, members, users, roles, grants::deleteAll),
                new RoleFeature(context, grants::countOfRole),
                new GrantFeature(context, grants, users, directory, roles),
                new ReviewFeature(context, new AccessReports(state, users, grants, directory, lastUses), users),
                new TokenFeature(mutations, state, tokens, users, orgs, directory, authenticators::required),
                new TrustRuleFeature(context, options.ciIssuers()),
                new PrincipalFeature(
                        mutations,
                        state,
                        options.ciIssuers(),
                        passwords,
                        authWrites,
                        denials,
                        limiter,
                        options.limits(),
                        clock,
                        random,
                        options.retention()),
                new BootstrapFeature(new BootstrapFeature.Wiring(
                        mutations,
                        users,
                        orgs,
                        tokens,
                        bootstrapCode,
                        recovery,
                        new PasswordReset(context.system(), users, invitations, recovery),
                        context.ids(),
                        passwords)),
                new DeviceFeature(new DeviceFeature.Wiring(
                        state,
                        options.keys(),
                        tokens,
                        users,
                        signIns,
                        providers::names,
                        authWrites,
                        authenticator,
                        limiter,
                        options.limits(),
                        options.tls(),
                        clock,
                        random,
                        options.retention())),
                new SessionFeature(
                        signIns, sessions, passwords, authenticators, invitations, users, tokens, authWrites, denials),
                new SsoProviderFeature(
                        context, providers, id -> !identities.ofProvider(id).isEmpty()),
                new GroupMappingFeature(context, providers, grants),
                new SsoIdentityFeature(context, identities, recheck, users, tokens),
                new SsoSignInFeature(providers, ssoSignIns, methods, denials, random),
                new SignInLinkFeature(
                        new SignInLinks(state, clock, random), signIns, authenticator, authWrites, denials),
                new QuotaFeature(mutations, state, orgs),
                new AuditFeature(context, options.keys(), events, readAudits, denials));
    }
}
