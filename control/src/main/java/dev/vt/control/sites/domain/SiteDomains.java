package dev.vt.control.sites.domain;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvEvent;
import dev.vt.control.sites.lifecycle.EnvListener;
import dev.vt.control.sites.remote.EnvSpec;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks up and changes domains, and creates and deletes them with their environments. Thread-safe. */
final class SiteDomains extends ResourceQueries<SiteDomain> implements EnvListener {
    SiteDomains(StateReader state) {
        super(state, SiteDomain.TYPE);
    }

    /** Returns empty if the domain was deleted. */
    Optional<SiteDomain> live(String id) {
        return select("id = ? AND deleted_at IS NULL", id).stream().findFirst();
    }

    List<SiteDomain> ofEnv(String envId) {
        return select("site_env_id = ? AND deleted_at IS NULL", envId);
    }

    /** Returns the domains of all orgs. */
    List<SiteDomain> all() {
        return select("deleted_at IS NULL");
    }

    void append(Draft draft, SiteDomain domain, DomainEvent event) {
        draft.append(DomainEvent.CODEC.encode(domain.key(), domain.owner(), event));
    }

    void delete(Draft draft, SiteDomain domain) {
        append(draft.require(new Precondition.ReleaseAll(domain.key())), domain, new DomainEvent.Deleted());
    }

    /** Appends nothing if the status is unchanged. */
    void setStatus(Draft draft, SiteDomain domain, DomainStatus status) {
        if (!status.equals(domain.status())) {
            append(
                    draft.expect(domain.key(), domain.row().resourceVersion()),
                    domain,
                    new DomainEvent.StatusChanged(status));
        }
    }

    /** Returns all names that the host serves for an environment. It serves those with {@code tls} over HTTPS once it has their certificates. */
    List<EnvSpec.ServerName> serverNames(SiteEnv env) {
        Stream<EnvSpec.ServerName> preview = Stream.ofNullable(env.previewHostname())
                .map(name -> new EnvSpec.ServerName(name, env.primaryDomain() == null, true));
        Stream<EnvSpec.ServerName> own = ofEnv(env.id()).stream()
                .map(domain -> new EnvSpec.ServerName(
                        domain.hostname(),
                        domain.hostname().equals(env.primaryDomain()),
                        domain.status().wantsTls()));
        return Stream.concat(own, preview).toList();
    }

    @Override
    public void created(Draft draft, Owner owner, String envId, SiteEnvEvent.Created event) {
        if (event.primaryDomain() != null) {
            DomainEvent created = new DomainEvent.Created(event.primaryDomain(), envId, true, false);
            draft.append(DomainEvent.CODEC.encode(
                    SiteDomain.TYPE.key(draft.newId(SiteDomain.TYPE.idPrefix())), owner, created));
        }
    }

    @Override
    public void moved(Draft draft, SiteEnv env) {
        ofEnv(env.id())
                .forEach(domain -> setStatus(
                        draft, domain, DomainStatus.unchecked(domain.status().wantsTls())));
    }

    @Override
    public void deleted(Draft draft, SiteEnv env) {
        ofEnv(env.id()).forEach(domain -> delete(draft, domain));
    }
}
