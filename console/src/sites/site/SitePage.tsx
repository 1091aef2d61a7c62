import { Link, useParams } from 'wouter-preact';
import { hasOnlyParts, orgHref, useOrg } from '../../api';
import { Button, KeyValues, Loaded, Page, Section, Status, Tag, Time } from '../../ui';
import { useEnvs, useReleases, type EnvProps } from '../context';
import { Login } from '../env/Access';
import { JobActivity, JobTable } from '../jobs/parts';
import { envHref, type Env } from '../names';
import { EnvState, HostLink, NotFound, SiteUrl } from '../parts';
import { CreateEnv, Delete, Extend, Import, Refresh, Reset } from './envActions';
import { Move } from './Move';
import { UptimeSection } from './uptime';

export default function SitePage() {
  const org = useOrg();
  const { site = '' } = useParams<{ site?: string }>();
  return (
    <Loaded query={useEnvs(site)}>
      {(envs) => {
        const [production] = envs;
        if (!production) return <NotFound title="Site not found" />;
        const jobs = { site_id: production.site_id };
        return (
          <Page
            title={production.site_name}
            crumbs={[{ label: 'Sites', href: orgHref(org, '/sites') }]}
            actions={
              <>
                <Delete env={production} />
                {!hasOnlyParts(org) && <Move env={production} />}
                <Import env={production} />
                <CreateEnv production={production} envs={envs} />
              </>
            }
          >
            <JobActivity query={jobs} />
            <div class="site-envs">
              {envs.map((env) => (
                <EnvCard key={env.id} env={env} envs={envs} />
              ))}
            </div>
            <UptimeSection env={production} />
            <Section title="Recent jobs">
              <JobTable query={jobs} />
            </Section>
          </Page>
        );
      }}
    </Loaded>
  );
}

function EnvCard({ env, envs }: EnvProps & { envs: Env[] }) {
  const org = useOrg();
  const release = useReleases(env).data?.find(({ id }) => id === env.current_release_id);
  const source = envs.find(({ id }) => id === env.source_env_id);
  const caches = [env.settings.page_cache && 'Page', env.settings.object_cache && 'Object'].filter(Boolean);
  const isCopy = env.kind !== 'production';
  return (
    <section class="card stack tight" aria-label={env.name}>
      <div class="row">
        <h2>
          <Link href={envHref(org, env)}>{env.name}</Link>
        </h2>
        {env.kind !== env.name && <Tag>{env.kind}</Tag>}
        <span class="spacer" />
        <EnvState env={env} />
      </div>
      <KeyValues
        items={{
          URL: <SiteUrl env={env} />,
          Release: release?.source.description ?? null,
          Health: release ? (
            <span class="row">
              <Status value={release.healthy ? 'healthy' : 'unhealthy'} />
              <Time value={release.checked_at} />
            </span>
          ) : null,
          Caches: caches.join(', ') || 'Off',
          Host: !isCopy && <HostLink id={env.host_id} />,
          'Copied from': source?.name,
          Expires: env.expires_at && <Time value={env.expires_at} />,
        }}
      />
      <div class="row">
        <Button small href={envHref(org, env)}>
          Manage
        </Button>
        <Login env={env} small />
        {env.state === 'failed' && <Reset env={env} small />}
        {isCopy && (
          <>
            <Button small href={envHref(org, env, 'promotion')}>
              Promote
            </Button>
            <Refresh env={env} envs={envs} />
            {env.kind === 'clone' && <Extend env={env} />}
            <Delete env={env} small />
          </>
        )}
      </div>
    </section>
  );
}
