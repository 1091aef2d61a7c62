package dev.vt.control.sites.env;

import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.sites.site.Site;
import dev.vt.control.sites.site.SiteEvent;
import dev.vt.control.sites.site.SiteState;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** The facade for site environments. Thread-safe. */
public final class SiteEnvs extends ResourceQueries<SiteEnv> {
    /** The path of an environment in the HTTP API. */
    public static final String PATH = "/v1/orgs/{org_id}/site-envs/{site_env_id}";

    /** The SQL expression for the site of a row that has the column {@code site_env_id}. */
    public static final String SITE_OF_ROW = "(SELECT e.site_id FROM site_envs e WHERE e.id = site_env_id)";

    /** The prefix of release ids. */
    public static final String RELEASE_PREFIX = "srel";

    public SiteEnvs(StateReader state) {
        super(state, SiteEnv.TYPE);
    }

    /** Returns the environment in a path that starts with {@link #PATH}. */
    public SiteEnv require(Call call) {
        return require(call.org(), call.pathParameter("site_env_id"));
    }

    /** Returns an environment that another record refers to, even if it is deleted. */
    public SiteEnv get(String id) {
        return select("id = ?", id).getFirst();
    }

    public List<SiteEnv> ofSite(String siteId) {
        return select("site_id = ? AND deleted_at IS NULL", siteId);
    }

    /** Returns the environments of all orgs. */
    public List<SiteEnv> all() {
        return select("deleted_at IS NULL");
    }

    /** Returns the production environments of all orgs. */
    public List<SiteEnv> production() {
        return select("kind = 'production' AND deleted_at IS NULL");
    }

    /** Returns the production environments of an org, by the names of their sites. */
    public List<SiteEnv> productionOf(String orgId) {
        return select("org_id = ? AND kind = 'production' AND deleted_at IS NULL", orgId).stream()
                .sorted(Comparator.comparing(SiteEnv::siteName))
                .toList();
    }

    /** Returns the production environments that the caller may read, by the names of their sites. */
    public List<SiteEnv> productionOf(OrgScope org) {
        return productionOf(org.orgId()).stream()
                .filter(env -> org.reach().contains(env.location()))
                .toList();
    }

    public List<SiteEnv> expiredAt(Instant now) {
        return select("expires_at <= ? AND deleted_at IS NULL", now);
    }

    /** Records a new release, URL or settings. Jobs change the state; see {@code JobKind.stateWhileRunning}. */
    public void append(Draft draft, SiteEnv env, SiteEnvEvent event) {
        draft.append(SiteEnvEvent.CODEC.encode(env.key(), env.owner(), event));
    }

    /** Changes the state of an environment, and that of its site if it is production. */
    public void setState(Draft draft, SiteEnv env, SiteState next) {
        if (env.state() == next) {
            return;
        }
        append(draft, env, new SiteEnvEvent.StateChanged(next));
        if (env.kind() == EnvKind.PRODUCTION) {
            draft.append(
                    SiteEvent.CODEC.encode(Site.TYPE.key(env.siteId()), env.owner(), new SiteEvent.StateChanged(next)));
        }
    }

    /** Returns one problem for each environment that a job left in an unknown state. */
    public List<ActiveProblem> problems() {
        return all().stream()
                .filter(env -> env.state() == SiteState.FAILED)
                .map(env -> ActiveProblem.error(
                        "site_failed",
                        env.subject(),
                        "site " + env.label() + " has failed",
                        env.installed()
                                ? "a job ended without confirming the state of the host"
                                : "its creation did not succeed",
                        "vt sites reset " + env.label() + " --wait"))
                .toList();
    }
}
